package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Steps that a model keeps apart are done by different persons, as their keys in the case tell. What a deputy does
 * counts for the absent person too. Whether there was such a substitution, no public record tells.
 */
final class Separation {

    private final Findings findings;

    /** By process and element: keys of those who had a hand in it. */
    private final Map<List<String>, Set<String>> hands = new HashMap<>();

    private Optional<Step> stoodIn = Optional.empty();

    Separation(Findings findings) {
        this.findings = findings;
    }

    void stoodIn(Step step) {
        stoodIn = Optional.of(step);
    }

    void done(Step step, Visit visit) {
        Node node = visit.node;
        List<String> apart = visit.scope.model.nodes().values().stream()
                .filter(other -> node.duty().separate().contains(other.id())
                        || other.duty().separate().contains(node.id()))
                .map(Node::id)
                .sorted()
                .toList();
        if (apart.isEmpty()) {
            return;
        }
        if (step.actor().isEmpty() && !node.is(Node.Kind.USER)) { // of a user task that is said anyway
            findings.deviation(step, node.id(), "nobody", Map.of());
        }
        Set<String> persons = new HashSet<>();
        step.actor().ifPresent(who -> persons.add(who.key()));
        stoodIn.filter(told -> told.leaf() == step.leaf() && told.element().equals(node.id()))
                .ifPresent(told -> persons.add(told.text("for")));
        String process = visit.scope.ref.key();
        apart.stream()
                .filter(other -> hands.getOrDefault(List.of(process, other), Set.of()).stream()
                        .anyMatch(persons::contains))
                .findFirst()
                .ifPresent(other -> findings.deviation(step, node.id(), "same-person", Map.of("first", other)));
        hands.computeIfAbsent(List.of(process, node.id()), key -> new HashSet<>())
                .addAll(persons);
    }
}

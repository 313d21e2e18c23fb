package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks by their per-case keys that different people perform steps that the model separates. A deputy's action also
 * counts for the absent user. Public records cannot prove that the substitution existed.
 */
final class Separation {

    private final Findings findings;

    /** The keys of the users involved in each step, by {@code PROCESS/ID}. */
    private final Map<String, Set<String>> hands = new HashMap<>();

    /** The completed steps that refer to a step in another process, by that step's {@code PROCESS/ID}. */
    private final Map<String, Set<String>> namedBy = new HashMap<>();

    private Optional<Step> stoodIn = Optional.empty();

    Separation(Findings findings) {
        this.findings = findings;
    }

    void stoodIn(Step step) {
        stoodIn = Optional.of(step);
    }

    void done(Step step, Visit visit) {
        Node node = visit.node;
        String own = name(visit, node.id());
        Set<String> apart = apart(visit);
        if (apart.isEmpty() && !isOneOfSeveral(visit.scope)) {
            return;
        }
        if (!apart.isEmpty()
                && step.actor().isEmpty()
                && !node.is(Node.Kind.USER)) { // for a user task, this is reported elsewhere
            findings.deviation(step, node.id(), "nobody", Map.of());
        }
        Set<String> persons = new HashSet<>();
        step.actor().ifPresent(who -> persons.add(who.key()));
        stoodIn.filter(told -> told.leaf() == step.leaf() && told.element().equals(node.id()))
                .ifPresent(told -> persons.add(told.text("for")));
        apart.stream()
                .filter(other -> hands.getOrDefault(other, Set.of()).stream().anyMatch(persons::contains))
                .findFirst()
                .map(other -> other.substring(other.indexOf('/') + 1))
                .ifPresent(other -> findings.deviation(step, node.id(), "same-person", Map.of("first", other)));
        hands.computeIfAbsent(own, key -> new HashSet<>()).addAll(persons);
        node.duty().separate().stream()
                .filter(other -> other.contains("/"))
                .forEach(other ->
                        namedBy.computeIfAbsent(other, key -> new HashSet<>()).add(own));
    }

    /** Returns the steps that this one refers to and those that refer to it. */
    private Set<String> apart(Visit visit) {
        String own = name(visit, visit.node.id());
        Set<String> apart = new TreeSet<>(namedBy.getOrDefault(own, Set.of()));
        visit.node.duty().separate().forEach(other -> apart.add(name(visit, other)));
        visit.scope.model.nodes().values().stream()
                .filter(other -> other.duty().separate().stream()
                        .anyMatch(named -> name(visit, named).equals(own)))
                .forEach(other -> apart.add(name(visit, other.id())));
        return apart;
    }

    private static String name(Visit visit, String written) {
        return written.contains("/") ? written : visit.scope.ref.key() + "/" + written;
    }

    /** Returns whether this or an enclosing process calls others, whose steps may refer to any of its own. */
    private static boolean isOneOfSeveral(Scope scope) {
        return scope.model.nodes().values().stream().anyMatch(node -> node.is(Node.Kind.CALL))
                || scope.outer().filter(Separation::isOneOfSeveral).isPresent();
    }
}

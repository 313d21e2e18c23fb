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
final class SeparationOfDutiesChecker {

    private final FindingCollector findings;

    /** The keys of the users involved in each step, by {@code PROCESS/ID}. */
    private final Map<String, Set<String>> performers = new HashMap<>();

    /** The completed steps that refer to a step in another process, by that step's {@code PROCESS/ID}. */
    private final Map<String, Set<String>> referencedBy = new HashMap<>();

    private Optional<RecordStep> substitution = Optional.empty();

    SeparationOfDutiesChecker(FindingCollector findings) {
        this.findings = findings;
    }

    void recordSubstitution(RecordStep step) {
        substitution = Optional.of(step);
    }

    void checkCompletion(RecordStep step, ReplayedActivity activity) {
        ProcessNode node = activity.node;
        String own = qualifiedName(activity, node.id());
        Set<String> conflicting = conflictingSteps(activity);
        if (conflicting.isEmpty() && !involvesCalledProcesses(activity.scope)) {
            return;
        }
        if (!conflicting.isEmpty()
                && step.actor().isEmpty()
                && !node.is(ProcessNode.Kind.USER)) { // for a user task, this is reported elsewhere
            findings.addDeviation(step, node.id(), "nobody", Map.of());
        }
        Set<String> persons = new HashSet<>();
        step.actor().ifPresent(actor -> persons.add(actor.key()));
        substitution
                .filter(recorded ->
                        recorded.leaf() == step.leaf() && recorded.element().equals(node.id()))
                .ifPresent(recorded -> persons.add(recorded.text("for")));
        conflicting.stream()
                .filter(other ->
                        performers.getOrDefault(other, Set.of()).stream().anyMatch(persons::contains))
                .findFirst()
                .map(other -> other.substring(other.indexOf('/') + 1))
                .ifPresent(other -> findings.addDeviation(step, node.id(), "same-person", Map.of("first", other)));
        performers.computeIfAbsent(own, key -> new HashSet<>()).addAll(persons);
        node.assignment().separateFrom().stream()
                .filter(other -> other.contains("/"))
                .forEach(other -> referencedBy
                        .computeIfAbsent(other, key -> new HashSet<>())
                        .add(own));
    }

    /** Returns the steps that this one refers to and those that refer to it. */
    private Set<String> conflictingSteps(ReplayedActivity activity) {
        String own = qualifiedName(activity, activity.node.id());
        Set<String> conflicting = new TreeSet<>(referencedBy.getOrDefault(own, Set.of()));
        activity.node.assignment().separateFrom().forEach(other -> conflicting.add(qualifiedName(activity, other)));
        activity.scope.model.nodes().values().stream()
                .filter(other -> other.assignment().separateFrom().stream()
                        .anyMatch(named -> qualifiedName(activity, named).equals(own)))
                .forEach(other -> conflicting.add(qualifiedName(activity, other.id())));
        return conflicting;
    }

    private static String qualifiedName(ReplayedActivity activity, String reference) {
        return reference.contains("/") ? reference : activity.scope.ref.key() + "/" + reference;
    }

    /** Returns whether this or an enclosing process calls others, whose steps may refer to any of its own. */
    private static boolean involvesCalledProcesses(ReplayScope scope) {
        return scope.model.nodes().values().stream().anyMatch(node -> node.is(ProcessNode.Kind.CALL))
                || scope.parent()
                        .filter(SeparationOfDutiesChecker::involvesCalledProcesses)
                        .isPresent();
    }
}

package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The state collected from one record's transitions for a case, since a transaction is checked as a whole. */
final class RecordNotes {

    /**
     * A cancelled activity instance and the step that cancelled it.
     *
     * @param atHost whether an asynchronous boundary event could have occurred then
     * @param inScope the same for the interrupting event subprocesses in its scope
     */
    record Stopped(Visit visit, Step step, LaterEvents.Objections atHost, LaterEvents.Objections inScope) {
        LaterEvents.Objections either() {
            Map<String, Optional<Finding>> both = new HashMap<>(atHost.byEvent());
            both.putAll(inScope.byEvent());
            return new LaterEvents.Objections(both);
        }
    }

    /**
     * Flows recorded separately from the end of their source activity.
     *
     * @param grounds the number of cancellation causes before them
     */
    record Taken(Step step, Scope scope, Node from, List<String> flows, Map<String, Object> facts, int grounds) {}

    /**
     * A finding that is dropped if the scope's contents are cancelled later.
     *
     * @param grounds the number of earlier cancellation causes, which do not apply
     */
    record Unless(Scope scope, Node at, int grounds, Runnable finding) {}

    /** True if the record has identified a release and its proposer and approver. */
    boolean enacted;

    final List<Stopped> stopped = new ArrayList<>();
    final List<Predicate<Visit>> grounds = new ArrayList<>();
    final Map<String, Visit> gone = new HashMap<>();
    final Map<String, List<Object>> told = new HashMap<>();
    final List<Taken> taken = new ArrayList<>();
    /** Findings that are deviations unless this record cancels their scope. */
    final List<Unless> unlessStopped = new ArrayList<>();

    final List<Visit> ruled = new ArrayList<>();
    final Map<Visit, Step> ruledAt = new HashMap<>();
    final Map<String, List<DecisionStep>> decisions = new HashMap<>();
    final List<Visit> ended = new ArrayList<>();
    boolean compensated;
    /** The modifications and migrations in this record. */
    final List<Intervention> interventions = new ArrayList<>();

    /**
     * A recorded decision with the outputs that the checker computed, by name.
     *
     * @param passedOn the outputs visible to later decisions in the same evaluation
     */
    record DecisionStep(
            Step step, ModelRef decision, Map<String, Truth> answers, Map<String, Truth> passedOn, boolean several) {
        String key() {
            return decision.key();
        }
    }

    /** Returns the most recently cancelled instance of the element. */
    Optional<Visit> stopped(Scope scope, String element) {
        return stopped.stream()
                .map(Stopped::visit)
                .filter(visit -> visit.scope == scope && visit.node.id().equals(element))
                .filter(visit -> visit.frame || visit.node.repetition().isEmpty() || scope.frame)
                .reduce((first, last) -> last);
    }

    /** Adds a cause for cancelling this activity instance and everything inside it. */
    void ground(Visit visit) {
        grounds.add(found -> isOf(visit, found));
    }

    /** Adds a cause for cancelling everything inside this scope. */
    void ground(Scope scope) {
        grounds.add(found -> found.scope.isWithin(scope));
    }

    /** Adds a cause for cancelling everything in a starting activity's scope, except itself and its contents. */
    void groundBeside(Visit beginning) {
        grounds.add(found -> found.scope.isWithin(beginning.scope) && !isOf(beginning, found));
    }

    private static boolean isOf(Visit visit, Visit found) {
        return found == visit || visit.inside.filter(found.scope::isWithin).isPresent();
    }

    /** Returns whether the scope's contents were cancelled after the finding was deferred. */
    boolean isStopped(Unless noted) {
        Visit inside = new Visit("", noted.at(), noted.scope(), false, "", noted.scope().since);
        return grounds.stream().skip(noted.grounds()).anyMatch(ground -> ground.test(inside));
    }

    boolean isGrounded(Visit stopped) {
        return grounds.stream().anyMatch(ground -> ground.test(stopped));
    }

    /** Returns the group of taken flows that this step belongs to. A group contains each flow at most once. */
    Taken taken(Step step, Scope scope, Node from) {
        return taken.stream()
                .filter(found -> found.scope() == scope
                        && found.from() == from
                        && !found.flows().contains(step.element()))
                .findFirst()
                .orElseGet(() -> {
                    Taken made = new Taken(step, scope, from, new ArrayList<>(), new HashMap<>(), grounds.size());
                    taken.add(made);
                    return made;
                });
    }

    boolean told(String fact, Object value) {
        return told.getOrDefault(fact, List.of()).stream().anyMatch(known -> Values.same(known, value));
    }
}

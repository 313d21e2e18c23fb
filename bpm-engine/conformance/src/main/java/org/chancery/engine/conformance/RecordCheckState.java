package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** The state collected from one record's transitions for a case, since a transaction is checked as a whole. */
final class RecordCheckState {

    /** The variables and statuses that no step explains. Only {@link CommitConformance} objects to them. */
    final List<String> unexplained = new ArrayList<>();

    /**
     * A cancelled activity instance and the step that cancelled it.
     *
     * @param boundaryEvents whether an asynchronous boundary event could have occurred then
     * @param eventSubprocesses the same for the interrupting event subprocesses in its scope
     */
    record Cancellation(
            ReplayedActivity activity,
            RecordStep step,
            AsyncEventChecker.Violations boundaryEvents,
            AsyncEventChecker.Violations eventSubprocesses) {
        AsyncEventChecker.Violations combined() {
            Map<String, Optional<CheckerFinding>> both = new HashMap<>(boundaryEvents.byEvent());
            both.putAll(eventSubprocesses.byEvent());
            return new AsyncEventChecker.Violations(both);
        }
    }

    /**
     * Flows recorded separately from the end of their source activity.
     *
     * @param causeCount the number of cancellation causes before them
     */
    record TakenFlows(
            RecordStep step,
            ReplayScope scope,
            ProcessNode from,
            List<String> flows,
            Map<String, Object> facts,
            int causeCount) {}

    /**
     * A finding that is dropped if the scope's contents are cancelled later.
     *
     * @param causeCount the number of earlier cancellation causes, which do not apply
     */
    record DeferredFinding(ReplayScope scope, ProcessNode node, int causeCount, Runnable finding) {}

    /** True if the record has identified a release and its proposer and approver. */
    boolean releaseApproved;

    /** True if the record claims that its migrations are approved. */
    boolean claimsApprovedMigration;

    /** True if the record withdraws the application, which explains the cancellation of its process. */
    boolean withdrawn;

    final List<Cancellation> cancelled = new ArrayList<>();
    final List<Predicate<ReplayedActivity>> cancellationCauses = new ArrayList<>();
    final Map<String, ReplayedActivity> removed = new HashMap<>();
    final Map<String, List<Object>> assigned = new HashMap<>();
    final List<TakenFlows> taken = new ArrayList<>();
    /** Findings that are deviations unless this record cancels their scope. */
    final List<DeferredFinding> deferredFindings = new ArrayList<>();

    final List<ReplayedActivity> ruleTasks = new ArrayList<>();
    final Map<ReplayedActivity, RecordStep> ruleTaskSteps = new HashMap<>();
    final Map<String, List<DecisionStep>> decisions = new HashMap<>();
    final List<ReplayedActivity> ended = new ArrayList<>();
    boolean compensated;
    /** The modifications and migrations in this record. */
    final List<ManualIntervention> interventions = new ArrayList<>();

    /** True if one of them is a repair. A clerk's sending back is none, and runs all mappings as usual. */
    boolean repaired;

    /** A recorded decision with the outcome that the checker computed, if it could. */
    record DecisionStep(ModelRef decision, Optional<DecisionOutcome> outcome) {
        String key() {
            return decision.key();
        }
    }

    /** Returns the most recently cancelled instance of the element, preferring one that has no cause yet. */
    Optional<ReplayedActivity> lastCancelled(ReplayScope scope, String element) {
        return cancelled.stream()
                .map(Cancellation::activity)
                .filter(activity ->
                        activity.scope == scope && activity.node.id().equals(element))
                .filter(activity -> activity.multiInstanceBody
                        || activity.node.multiInstance().isEmpty()
                        || scope.multiInstanceBody)
                .reduce((first, last) -> hasCancellationCause(last) && !hasCancellationCause(first) ? first : last);
    }

    /** Adds a cause for cancelling this activity instance and everything inside it. */
    void allowCancellation(ReplayedActivity activity) {
        cancellationCauses.add(found -> contains(activity, found));
    }

    /** Adds a cause for cancelling everything inside this scope. */
    void allowCancellation(ReplayScope scope) {
        cancellationCauses.add(found -> found.scope.isWithin(scope));
    }

    /** Adds a cause for cancelling everything in a starting activity's scope, except itself and its contents. */
    void allowSiblingCancellation(ReplayedActivity starting) {
        cancellationCauses.add(found -> found.scope.isWithin(starting.scope) && !contains(starting, found));
    }

    private static boolean contains(ReplayedActivity activity, ReplayedActivity found) {
        return found == activity
                || activity.childScope.filter(found.scope::isWithin).isPresent();
    }

    /** Returns whether the scope's contents were cancelled after the finding was deferred. */
    boolean isCancelledSince(DeferredFinding deferred) {
        ReplayedActivity inside =
                new ReplayedActivity("", deferred.node(), deferred.scope(), false, "", deferred.scope().since);
        return cancellationCauses.stream().skip(deferred.causeCount()).anyMatch(cause -> cause.test(inside));
    }

    boolean hasCancellationCause(ReplayedActivity cancelled) {
        return cancellationCauses.stream().anyMatch(cause -> cause.test(cancelled));
    }

    /** Returns the group of taken flows that this step belongs to. A group contains each flow at most once. */
    TakenFlows takenFlowsFor(RecordStep step, ReplayScope scope, ProcessNode from) {
        return taken.stream()
                .filter(found -> found.scope() == scope
                        && found.from() == from
                        && !found.flows().contains(step.element()))
                .findFirst()
                .orElseGet(() -> {
                    TakenFlows created = new TakenFlows(
                            step, scope, from, new ArrayList<>(), new HashMap<>(), cancellationCauses.size());
                    taken.add(created);
                    return created;
                });
    }

    boolean wasAssigned(String fact, Object value) {
        return assigned.getOrDefault(fact, List.of()).stream().anyMatch(known -> CaseValues.areEqual(known, value));
    }
}

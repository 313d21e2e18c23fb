package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Checks cancelled activity instances and processes: that they were open, and what could have cancelled them. */
final class CancellationChecker {

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final FindingCollector findings;
    private final AsyncEventChecker events;

    CancellationChecker(
            ReplayedCaseState state,
            RecordCheckState recordState,
            EventTimingChecker timers,
            FindingCollector findings) {
        this.state = state;
        this.recordState = recordState;
        this.findings = findings;
        this.events = new AsyncEventChecker(timers);
    }

    /**
     * Checks a cancellation. An instance without a tag has no recorded start, because it started and was cancelled in
     * the same record.
     *
     * @param starter starts such an instance
     */
    void check(RecordStep step, Function<RecordStep, Optional<ReplayedActivity>> starter) {
        Optional<ReplayScope> process = state.endedProcess(step);
        if (process.isPresent()) {
            cancelProcess(step, process.get());
            return;
        }
        Optional<ReplayedActivity> activity =
                state.activity(step.instance()).or(() -> Optional.ofNullable(recordState.removed.get(step.instance())));
        if (activity.isEmpty()
                && step.instance().isEmpty()
                && (wasWaitingToken(step) || lostItsTag(step) || tryCancelPausedToken(step))) {
            return;
        }
        if (activity.isEmpty() && step.instance().isEmpty()) {
            activity = starter.apply(step);
            activity.ifPresent(state::open);
        } else if (activity.isEmpty() && !(state.isCompensating() && trySelfCompensation(step))) {
            reportUnknownInstance(step);
        }
        activity.ifPresent(cancelled -> {
            markRemoved(cancelled);
            state.close(cancelled);
            cancelled.childScope.ifPresent(state::discardCompensable);
            register(step, cancelled);
        });
    }

    /** An ended subprocess gets an unrecorded instance while it is compensated, which is cancelled with its parent. */
    private void reportUnknownInstance(RecordStep step) {
        String code = state.ended ? "after-end" : "not-begun";
        Runnable report = () -> findings.addDeviation(step, step.element(), code, Map.of());
        state.findCompensable(step.node())
                .ifPresentOrElse(
                        ended -> recordState.deferredFindings.add(new RecordCheckState.DeferredFinding(
                                ended, ended.node, recordState.cancellationCauses.size(), report)),
                        report);
    }

    private boolean wasWaitingToken(RecordStep step) {
        return recordState.interventions.stream()
                .anyMatch(intervention -> intervention instanceof ReplayedModification modification
                        && modification.consumeCancelledToken(step.node()));
    }

    /**
     * When the engine discards a subprocess that could still be compensated, it records that under the tag of an open
     * activity. That activity is then already cancelled, and its own event follows without a tag.
     */
    private boolean lostItsTag(RecordStep step) {
        return recordState.cancelled.stream()
                .anyMatch(earlier -> earlier.activity().node.id().equals(step.node())
                        && !earlier.step().node().equals(step.node()));
    }

    /**
     * Accepts the cancellation of a token that waits for an asynchronous continuation. It is outside its activity, so the
     * cause must cancel the whole scope; the start event, which has no boundary events, stands in for it.
     */
    private boolean tryCancelPausedToken(RecordStep step) {
        return state.scope(step.scope())
                .filter(scope -> scope.model
                        .node(step.node())
                        .filter(node -> isPausedAt(scope, node))
                        .isPresent())
                .flatMap(scope -> scope.model.startEvent(scope.node).map(start -> {
                    register(step, new ReplayedActivity("", start, scope, false, "", scope.since));
                    return true;
                }))
                .orElse(false);
    }

    private static boolean isPausedAt(ReplayScope scope, ProcessNode node) {
        boolean mayBeCancelledOnEntry = scope.model.children(scope.node).stream()
                .anyMatch(event ->
                        event.attachedTo().equals(node.id()) && event.isTriggeredBy(ProcessNode.Trigger.CONDITION));
        return node.asyncBefore()
                        && !mayBeCancelledOnEntry
                        && scope.tokens.stream().anyMatch(token -> token.target == node)
                || node.asyncAfter()
                        && (scope.pendingExits.containsKey(node.id())
                                || scope.endsLater && node.outgoing().isEmpty()
                                || scope.pendingFlows.stream()
                                        .anyMatch(pending -> pending.from().equals(node.id())));
    }

    private void register(RecordStep step, ReplayedActivity activity) {
        recordState.cancelled.add(new RecordCheckState.Cancellation(
                activity,
                step,
                events.checkBoundaryEvents(step, activity),
                events.checkEventSubprocesses(step, activity.scope)));
    }

    /** The engine records a self-compensating subprocess as a cancellation with a new tag. */
    private boolean trySelfCompensation(RecordStep step) {
        return state.reopenForSelfCompensation(step.instance(), step.element()).isPresent();
    }

    /** Remembers removed instances, because children may be recorded after their cancelled parent. */
    private void markRemoved(ReplayedActivity activity) {
        recordState.removed.put(activity.tag, activity);
        activity.childScope.ifPresent(inside -> List.copyOf(inside.activities).forEach(this::markRemoved));
    }

    private void cancelProcess(RecordStep step, ReplayScope scope) {
        boolean emptied =
                scope.isEmpty() && recordState.interventions.stream().anyMatch(ReplayedModification.class::isInstance);
        recordState.allowCancellation(scope);
        List.copyOf(scope.activities).forEach(this::markRemoved);
        state.close(scope);
        state.discardCompensable(scope);
        if (scope.owner.isEmpty()) {
            state.end(step);
            if (!emptied && !recordState.withdrawn) {
                findings.addDeviation(step, scope.node.id(), "stopped-from-outside", Map.of());
            }
        } else {
            register(step, new ReplayedActivity(step.instance(), scope.node, scope, false, "", scope.since));
        }
    }
}

package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.conformance.ProcessNode.Kind;

/** Checks the state at the end of a record: a transaction must leave every token in a wait state. */
final class RecordEndChecker {

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final FeelEvaluator feel;
    private final FindingCollector findings;
    private final Optional<RecordStep> last;

    RecordEndChecker(
            ReplayedCaseState state,
            RecordCheckState recordState,
            FeelEvaluator feel,
            FindingCollector findings,
            Optional<RecordStep> last) {
        this.state = state;
        this.recordState = recordState;
        this.feel = feel;
        this.findings = findings;
        this.last = last;
    }

    void check() {
        recordState.interventions.stream()
                .flatMap(intervention -> intervention.unfulfilledElements(state).stream())
                .forEach(id -> last.ifPresent(step -> findings.addDeviation(step, id, "not-carried-out", Map.of())));
        checkCancellations();
        new DecisionResultChecker(recordState, findings).check();
        recordState.taken.forEach(taken -> SequenceFlowChecker.checkDeferred(feel, recordState, findings, taken));
        recordState.deferredFindings.stream()
                .filter(deferred -> !recordState.isCancelledSince(deferred))
                .forEach(deferred -> deferred.finding().run());
        last.ifPresent(step -> state.scopes().forEach(scope -> checkProgress(step, scope)));
    }

    /** Checks that each cancellation has a cause in the same record. */
    private void checkCancellations() {
        // outer scopes first, because their event also cancels everything inside
        recordState.cancelled.stream()
                .sorted(Comparator.comparingInt(
                        cancelled -> cancelled.activity().scope.depth()))
                .forEach(this::expectAsyncEvent);
        recordState.cancelled.stream()
                .filter(cancelled -> !recordState.hasCancellationCause(cancelled.activity()))
                .forEach(cancelled -> findings.addDeviation(
                        cancelled.step(), cancelled.activity().node.id(), "stopped-without-cause", Map.of()));
    }

    /** An interrupting event cancels immediately, but the event itself may appear in a later record. */
    private void expectAsyncEvent(RecordCheckState.Cancellation cancelled) {
        ReplayedActivity activity = cancelled.activity();
        ReplayScope scope = activity.scope;
        if (recordState.hasCancellationCause(activity)) {
            return;
        }
        boolean all =
                scope.activities.isEmpty() && cancelled.eventSubprocesses().hasEvents();
        if (cancelled.boundaryEvents().hasEvents()) {
            await(scope, activity.node, activity.since, all ? cancelled.combined() : cancelled.boundaryEvents());
            recordState.allowCancellation(activity);
        } else if (all) {
            scope.clear();
            await(scope, scope.node, scope.since, cancelled.eventSubprocesses());
            recordState.allowCancellation(scope);
        }
    }

    private void await(
            ReplayScope scope, ProcessNode cancelled, Instant since, AsyncEventChecker.Violations violations) {
        violations.forCancellation().forEach(findings::add);
        scope.awaited.add(new ReplayScope.AwaitedEvent(cancelled.id(), since, violations));
    }

    private void checkProgress(RecordStep step, ReplayScope scope) {
        for (ReplayScope.Token token : scope.tokens) {
            if (!token.reported && !canWait(scope, token)) {
                token.reported = true;
                findings.addDeviation(step, token.target.id(), "not-continued", Map.of("flow", token.flow));
            }
        }
        List.copyOf(scope.pendingExits.keySet()).stream()
                .filter(id ->
                        scope.model.node(id).filter(ProcessNode::asyncAfter).isEmpty())
                .forEach(id -> {
                    scope.pendingExits.remove(id);
                    scope.reported = true;
                    findings.addDeviation(step, id, "flow-missing", Map.of());
                });
        List.copyOf(scope.joinArrivals.keySet()).forEach(id -> checkPendingJoin(step, scope, id));
        if (!findings.hasDeviationAt(step.leaf()) && recordState.interventions.isEmpty()) {
            scope.activities.stream()
                    .map(activity -> activity.node)
                    .filter(ProcessNode::isJoin)
                    .distinct()
                    .forEach(join -> new JoinChecker(scope, join, findings).checkWaiting(step));
        }
        boolean finished = scope.started
                && scope.isEmpty()
                && scope.pendingFlows.isEmpty()
                && !scope.reported
                && !scope.endsLater
                && !state.ended;
        if (finished) {
            scope.reported = true;
            findings.addDeviation(step, scope.node.id(), "end-missing", Map.of());
        }
    }

    /** Checks a join with no recorded outgoing flow, which is valid only before an asynchronous continuation. */
    private void checkPendingJoin(RecordStep step, ReplayScope scope, String id) {
        Optional<ProcessNode> join = scope.model.node(id).filter(ProcessNode::asyncAfter);
        if (join.isPresent()) {
            new JoinChecker(scope, join.get(), findings).checkFirings(step);
        } else {
            scope.joinArrivals.remove(id);
            scope.reported = true;
            findings.addDeviation(step, id, "flow-missing", Map.of());
        }
    }

    private static boolean canWait(ReplayScope scope, ReplayScope.Token token) {
        boolean after = scope.model
                .flow(token.flow)
                .flatMap(flow -> scope.model.node(flow.source()))
                .filter(ProcessNode::asyncAfter)
                .isPresent();
        return after || token.target.asyncBefore() || token.target.is(Kind.OTHER);
    }
}

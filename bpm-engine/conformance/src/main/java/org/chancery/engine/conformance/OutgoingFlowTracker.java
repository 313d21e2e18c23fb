package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.conformance.ProcessNode.Kind;

/** Tracks the flows that leave an element, whether recorded with its end or separately afterwards. */
final class OutgoingFlowTracker {

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final FeelEvaluator feel;
    private final FindingCollector findings;

    OutgoingFlowTracker(
            ReplayedCaseState state, RecordCheckState recordState, FeelEvaluator feel, FindingCollector findings) {
        this.state = state;
        this.recordState = recordState;
        this.feel = feel;
        this.findings = findings;
    }

    /** Processes the flows recorded with the end of an activity instance. */
    void onActivityEnded(RecordStep step, ReplayedActivity activity) {
        ReplayScope scope = activity.scope;
        ProcessNode node = activity.node;
        List<String> flows = step.flows();
        if (scope.multiInstanceBody || node.outgoing().isEmpty() && flows.isEmpty()) {
            scope.endsLater |= node.asyncAfter();
            return;
        }
        if (node.isJoin()) {
            scope.joinArrivals
                    .computeIfAbsent(node.id(), id -> new ArrayList<>())
                    .add(activity.via);
        }
        if (!flows.isEmpty()) {
            SequenceFlowChecker flowChecker = new SequenceFlowChecker(feel, recordState, findings);
            if (node.isJoin()) {
                new JoinChecker(scope, node, findings).checkFiring(step);
            }
            flowChecker.checkChoice(step, scope, node, flows, step.facts());
            flowChecker.addTokens(step, scope, node, flows);
        } else if (!node.isJoin()) {
            ReplayScope.adjustCount(scope.pendingExits, node.id(), 1);
        }
    }

    /** Processes a separately recorded flow, which follows an asynchronous end or a link event. */
    void onFlowTaken(RecordStep step) {
        Optional<ReplayScope> scope = state.scope(step.scope());
        Optional<ProcessNode> from = scope.flatMap(found -> found.model.node(step.from()));
        if (from.isEmpty()) {
            findings.addDeviation(step, step.element(), "element-unknown", Map.of());
            return;
        }
        SequenceFlowChecker flowChecker = new SequenceFlowChecker(feel, recordState, findings);
        boolean manual = recordState.interventions.stream()
                .anyMatch(intervention -> intervention.tryTakeFlow(scope.get(), from.get(), step.element()));
        if (manual || scope.get().consumePendingFlow(from.get().id(), step.element())) {
            if (!manual) {
                flowChecker.checkFacts(step, scope.get(), from.get(), step.facts());
            }
            flowChecker.addTokens(step, scope.get(), from.get(), List.of(step.element()));
            return;
        }
        if (scope.get().joinArrivals.containsKey(step.from())) {
            new JoinChecker(scope.get(), from.get(), findings).checkFirings(step);
        }
        RecordCheckState.TakenFlows taken = recordState.takenFlowsFor(step, scope.get(), from.get());
        boolean first = taken.flows().isEmpty();
        taken.flows().add(step.element());
        if (first) {
            taken.facts().putAll(step.facts());
        } else if (!taken.facts().equals(step.facts())) {
            flowChecker.checkFacts(step, scope.get(), from.get(), step.facts());
        }
        if (first && !consumePendingExit(scope.get(), from.get())) {
            findings.addDeviation(step, from.get().id(), "not-begun", Map.of());
        }
        flowChecker.addTokens(step, scope.get(), from.get(), List.of(step.element()));
    }

    private static boolean consumePendingExit(ReplayScope scope, ProcessNode from) {
        if (from.is(Kind.CATCH) && from.isTriggeredBy(ProcessNode.Trigger.LINK)) {
            List<ProcessNode> throwing = scope.model.links(from, Kind.THROW);
            Optional<ReplayScope.Token> token = scope.tokens.stream()
                    .filter(found -> throwing.contains(found.target))
                    .findFirst();
            token.ifPresent(scope.tokens::remove);
            return token.isPresent();
        }
        boolean ready = scope.pendingExits.containsKey(from.id());
        if (ready) {
            ReplayScope.adjustCount(scope.pendingExits, from.id(), -1);
        }
        return ready;
    }
}

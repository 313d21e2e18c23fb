package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.conformance.ProcessNode.Flow;
import org.chancery.engine.conformance.ProcessNode.Kind;

/** Checks which outgoing flows a case may take, and when a join may fire. */
final class SequenceFlowChecker {

    private final FeelEvaluator feel;
    private final RecordCheckState recordState;
    private final FindingCollector findings;
    /** The number of cancellation causes when the element was left. Only later ones can explain a missing flow. */
    private final int causeCount;

    SequenceFlowChecker(FeelEvaluator feel, RecordCheckState recordState, FindingCollector findings) {
        this(feel, recordState, findings, recordState.cancellationCauses.size());
    }

    private SequenceFlowChecker(
            FeelEvaluator feel, RecordCheckState recordState, FindingCollector findings, int causeCount) {
        this.feel = feel;
        this.recordState = recordState;
        this.findings = findings;
        this.causeCount = causeCount;
    }

    /** Puts a token on each flow. */
    void addTokens(RecordStep step, ReplayScope scope, ProcessNode node, List<String> flows) {
        for (String id : flows) {
            Optional<Flow> flow =
                    node.outgoing().stream().filter(out -> out.id().equals(id)).findFirst();
            if (flow.isEmpty()) {
                findings.addDeviation(step, node.id(), "flow-unknown", Map.of("taken", id));
            }
            flow.flatMap(found -> scope.model.node(found.target()))
                    .ifPresent(target -> scope.tokens.add(new ReplayScope.Token(id, target)));
        }
    }

    /** Checks that these are the flows that the model selects. */
    void checkChoice(
            RecordStep step, ReplayScope scope, ProcessNode node, List<String> flows, Map<String, Object> recorded) {
        checkFacts(step, scope, node, recorded);
        EvaluationFacts view = scope.evaluationFacts(recorded);
        if (node.is(Kind.PARALLEL)) {
            expect(
                    step,
                    scope,
                    node,
                    flows,
                    node.outgoing().stream().map(Flow::id).toList());
        } else if (node.is(Kind.EXCLUSIVE)) {
            checkExclusive(step, scope, node, flows, view);
        } else {
            checkInclusive(step, scope, node, flows, view);
        }
    }

    /** Checks separately recorded flows. After an asynchronous end, each may be taken in its own record. */
    static void checkDeferred(
            FeelEvaluator feel,
            RecordCheckState recordState,
            FindingCollector findings,
            RecordCheckState.TakenFlows taken) {
        new SequenceFlowChecker(feel, recordState, findings, taken.causeCount()).checkDeferred(taken);
    }

    private void checkDeferred(RecordCheckState.TakenFlows taken) {
        ReplayScope scope = taken.scope();
        ProcessNode node = taken.from();
        EvaluationFacts facts = scope.evaluationFacts(taken.facts());
        Map<Boolean, List<String>> open = node.asyncAfter() && !node.is(Kind.EXCLUSIVE)
                ? node.outgoing().stream()
                        .filter(flow -> !taken.flows().contains(flow.id()))
                        .filter(flow -> !isEnabled(node, flow, facts).isFalse())
                        .collect(Collectors.partitioningBy(
                                flow -> isEnabled(node, flow, facts).known(),
                                Collectors.mapping(Flow::id, Collectors.toList())))
                : Map.of(true, List.of(), false, List.of());
        List<String> all =
                Stream.concat(taken.flows().stream(), open.get(true).stream()).toList();
        checkChoice(taken.step(), scope, node, all, taken.facts());
        open.forEach((certain, flows) -> {
            if (!flows.isEmpty()) {
                scope.pendingFlows.add(new ReplayScope.PendingFlows(node.id(), flows, certain));
            }
        });
    }

    /** Returns whether the flow gets a token when all flows with a true condition are taken. */
    private ExpressionResult isEnabled(ProcessNode node, Flow flow, EvaluationFacts facts) {
        return flow.id().equals(node.defaultFlow())
                ? ExpressionResult.of(false)
                : node.is(Kind.PARALLEL)
                        ? ExpressionResult.of(true)
                        : flow.condition()
                                .map(condition -> feel.evaluate(condition, facts))
                                .orElseGet(() -> ExpressionResult.of(true));
    }

    /** Checks the facts recorded with the flows against their earlier values. */
    void checkFacts(RecordStep step, ReplayScope scope, ProcessNode node, Map<String, Object> recorded) {
        Map<String, Object> known = scope.visibleFacts();
        recorded.forEach((name, value) -> {
            boolean setInThisRecord = !node.isGateway() && recordState.wasAssigned(name, value);
            if (!known.containsKey(name) && !setInThisRecord) {
                findings.addDeviation(
                        step, node.id(), "fact-unfounded", Map.of("fact", name, "used", RecordedValues.format(value)));
            } else if (!setInThisRecord && !CaseValues.areEqual(known.get(name), value)) {
                findings.addDeviation(
                        step,
                        node.id(),
                        "fact-changed",
                        Map.of(
                                "fact",
                                name,
                                "told",
                                RecordedValues.format(known.get(name)),
                                "used",
                                RecordedValues.format(value)));
            }
        });
    }

    /** Expects the first flow in model order whose condition is true, or else the default flow (13.3.2). */
    private void checkExclusive(
            RecordStep step, ReplayScope scope, ProcessNode node, List<String> flows, EvaluationFacts facts) {
        for (Flow flow : node.outgoing()) {
            if (flow.id().equals(node.defaultFlow())) {
                continue;
            }
            ExpressionResult enabled = flow.condition()
                    .map(condition -> feel.evaluate(condition, facts))
                    .orElseGet(() -> ExpressionResult.of(true));
            if (enabled.isTrue()) {
                expect(step, scope, node, flows, List.of(flow.id()));
                return;
            }
            if (!enabled.known()) {
                boolean wrong = flows.size() != 1 || isFalse(node, flows.getFirst(), facts);
                if (wrong) {
                    findings.addDeviation(
                            step, node.id(), "wrong-flow", Map.of("taken", format(flows), "expected", "?"));
                } else {
                    findings.addUnchecked(step, node.id(), enabled);
                }
                return;
            }
        }
        expect(step, scope, node, flows, node.defaultFlow().isEmpty() ? List.of() : List.of(node.defaultFlow()));
    }

    private boolean isFalse(ProcessNode node, String id, EvaluationFacts facts) {
        return node.outgoing().stream()
                .filter(flow -> flow.id().equals(id))
                .flatMap(flow -> flow.condition().stream())
                .anyMatch(condition -> feel.evaluate(condition, facts).isFalse());
    }

    /** Expects every flow whose condition is true or absent, or else the default flow (13.3.3). */
    private void checkInclusive(
            RecordStep step, ReplayScope scope, ProcessNode node, List<String> flows, EvaluationFacts facts) {
        List<String> expected = new ArrayList<>();
        Set<String> uncertain = new HashSet<>();
        ExpressionResult unknown = ExpressionResult.of(true);
        for (Flow flow : node.outgoing()) {
            if (flow.id().equals(node.defaultFlow())) {
                continue;
            }
            ExpressionResult enabled = flow.condition()
                    .map(condition -> feel.evaluate(condition, facts))
                    .orElseGet(() -> ExpressionResult.of(true));
            if (enabled.isTrue()) {
                expected.add(flow.id());
            } else if (!enabled.known()) {
                uncertain.add(flow.id());
                unknown = enabled;
            }
        }
        if (uncertain.isEmpty()) {
            if (expected.isEmpty() && !node.defaultFlow().isEmpty()) {
                expected.add(node.defaultFlow());
            }
            expect(step, scope, node, flows, expected);
            return;
        }
        Set<String> possible = new HashSet<>(expected);
        possible.addAll(uncertain);
        if (expected.isEmpty() && flows.size() == 1) {
            possible.add(node.defaultFlow());
        }
        if (!new HashSet<>(flows).containsAll(expected) || !possible.containsAll(flows)) {
            findings.addDeviation(
                    step, node.id(), "wrong-flow", Map.of("taken", format(flows), "expected", format(expected)));
        } else {
            findings.addUnchecked(step, node.id(), unknown);
        }
    }

    /**
     * Compares the taken flows with the expected ones. The engine takes flows one at a time, so some may be missing if
     * an earlier one led to cancelling the scope.
     */
    private void expect(
            RecordStep step, ReplayScope scope, ProcessNode node, List<String> flows, List<String> expected) {
        Runnable wrong = () -> findings.addDeviation(
                step, node.id(), "wrong-flow", Map.of("taken", format(flows), "expected", format(expected)));
        boolean partial = !flows.isEmpty() && flows.size() < expected.size() && expected.containsAll(flows);
        if (partial) {
            recordState.deferredFindings.add(new RecordCheckState.DeferredFinding(scope, node, causeCount, wrong));
        } else if (flows.size() != expected.size() || !new HashSet<>(flows).equals(new HashSet<>(expected))) {
            wrong.run();
        }
    }

    private static String format(List<String> flows) {
        return flows.isEmpty() ? "-" : String.join(", ", new TreeSet<>(flows));
    }
}

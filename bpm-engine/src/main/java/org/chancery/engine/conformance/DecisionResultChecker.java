package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.conformance.RecordCheckState.DecisionStep;

/** Checks that each business rule task evaluated its decision and that the case used the result. */
final class DecisionResultChecker {

    private final RecordCheckState recordState;
    private final FeelEvaluator feel;
    private final FindingCollector findings;

    DecisionResultChecker(RecordCheckState recordState, FeelEvaluator feel, FindingCollector findings) {
        this.recordState = recordState;
        this.feel = feel;
        this.findings = findings;
    }

    void check() {
        Map<String, Integer> used = new HashMap<>();
        for (ReplayedActivity activity : recordState.ruleTasks) {
            ProcessNode.DecisionCall call = activity.node.decisionCall();
            if (call.decision().isEmpty()) {
                continue;
            }
            List<DecisionStep> decided = recordState.decisions.getOrDefault(activity.node.id(), List.of()).stream()
                    .filter(known -> known.key().equals(call.decision()))
                    .toList();
            int number = used.merge(activity.node.id(), 1, Integer::sum) - 1;
            RecordStep step = recordState.ruleTaskSteps.get(activity);
            if (number >= decided.size()) {
                findings.addDeviation(
                        step, activity.node.id(), "decision-missing", Map.of("decision", call.decision()));
            } else {
                checkResults(step, activity, call, decided.get(number));
            }
        }
    }

    /** Checks that public variables derived from the result have the decision's value in the same record. */
    private void checkResults(
            RecordStep step, ReplayedActivity activity, ProcessNode.DecisionCall call, DecisionStep decided) {
        if (!call.result().isEmpty() && decided.outputs().size() == 1) {
            checkFact(
                    step,
                    activity,
                    call.result(),
                    decided.outputs().values().iterator().next());
        }
        if (decided.multiValued()) {
            return;
        }
        Map<String, Object> row = new HashMap<>();
        decided.outputs().forEach((name, output) -> {
            if (output.known()) {
                row.put(name, output.value());
            }
        });
        Map<String, Object> values = new HashMap<>(activity.scope.visibleFacts());
        values.put("decisionResult", List.of(row));
        boolean known = decided.outputs().values().stream().allMatch(ExpressionResult::known);
        call.outputs().forEach((name, expression) -> {
            if (known && expression.isFeel()) {
                checkFact(
                        step,
                        activity,
                        name,
                        feel.evaluate(expression, EvaluationFacts.of(values, activity.scope.model.publicFacts())));
            }
        });
    }

    private void checkFact(RecordStep step, ReplayedActivity activity, String name, ExpressionResult expected) {
        boolean isPublic = activity.scope.model.publicFacts().contains(name);
        if (!isPublic || !expected.known()) {
            return;
        }
        List<Object> recorded = new ArrayList<>(recordState.assigned.getOrDefault(name, List.of()));
        if (activity.scope.visibleFacts().containsKey(name)) {
            recorded.add(activity.scope.visibleFacts().get(name));
        }
        if (recorded.stream().noneMatch(value -> RecordedValues.areEqual(value, expected.value()))) {
            findings.addDeviation(
                    step,
                    activity.node.id(),
                    "result-differs",
                    Map.of(
                            "fact",
                            name,
                            "told",
                            recorded.isEmpty() ? "-" : RecordedValues.format(recorded.getLast()),
                            "expected",
                            RecordedValues.format(expected.value())));
        }
    }
}

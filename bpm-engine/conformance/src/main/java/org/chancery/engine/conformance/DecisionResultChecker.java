package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.conformance.RecordCheckState.DecisionStep;

/** Checks that each business rule task evaluated its decision. */
final class DecisionResultChecker {

    private final RecordCheckState recordState;

    private final FindingCollector findings;

    DecisionResultChecker(RecordCheckState recordState, FindingCollector findings) {
        this.recordState = recordState;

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
            }
        }
    }
}

package org.chancery.engine.expression;

import java.util.List;
import java.util.Map;

/**
 * The result of evaluating one decision. All values are case values, and may be null.
 *
 * @param environment what the decision could read
 * @param rules the ids of the rules that the hit policy selected
 * @param rows the result as Camunda's {@code decisionResult}
 * @param outputs the value of each output; a list if the result may have several rows
 * @param exported the values that later decisions see; an output that no rule sets hides no variable
 */
public record DecisionOutcome(
        DmnDecision decision,
        FeelEnvironment environment,
        List<String> rules,
        List<Map<String, Object>> rows,
        Map<String, Object> outputs,
        Map<String, Object> exported) {

    /**
     * Returns the value of a task's result variable.
     *
     * @param mode the task's {@code camunda:mapDecisionResult}; empty means {@code resultList}
     * @throws EngineException.NotPermitted if the result has more rows or entries than the mode allows
     */
    public Object map(String mode) {
        boolean oneRow = mode.equals("singleEntry") || mode.equals("singleResult");
        boolean oneEntry = mode.equals("singleEntry") || mode.equals("collectEntries");
        if (oneRow && rows.size() > 1
                || oneEntry
                        && rows.stream()
                                        .flatMap(row -> row.keySet().stream())
                                        .distinct()
                                        .count()
                                > 1) {
            throw FeelExpression.failure("model.decision-result", decision.id());
        }
        List<?> items =
                oneEntry ? rows.stream().flatMap(row -> row.values().stream()).toList() : rows;
        return !oneRow ? items : items.isEmpty() ? null : items.getFirst();
    }
}

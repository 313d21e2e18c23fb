package org.chancery.engine.backtest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.BacktestService.Reason;
import org.chancery.engine.conformance.DmnDecision;
import org.chancery.engine.conformance.DmnEvaluator;
import org.chancery.engine.conformance.DmnEvaluator.Hit;
import org.chancery.engine.conformance.EvaluationFacts;
import org.chancery.engine.conformance.ExpressionResult;
import org.chancery.engine.conformance.FeelEvaluator;
import org.chancery.engine.conformance.RecordedValues;

/**
 * The result of evaluating a decision.
 *
 * @param rules ids of the matched rules that have outputs
 * @param rows the outputs of each of those rules
 * @param outputs the decision's result by output name
 * @param exported the values visible to dependent decisions
 */
record EvaluatedDecision(
        DmnDecision decision,
        List<String> rules,
        List<Map<String, Object>> rows,
        Map<String, Object> outputs,
        Map<String, Object> exported) {

    /**
     * @param inputs by column id
     * @throws UndecidedException if the result depends on an unknown value or the engine would fail
     */
    static EvaluatedDecision of(
            FeelEvaluator feel,
            String element,
            DmnDecision decision,
            Map<String, ExpressionResult> inputs,
            EvaluationFacts facts) {
        if (decision.outputs().isEmpty() || decision.rows().stream().anyMatch(row -> isRagged(decision, row))) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, element);
        }
        DmnEvaluator run = new DmnEvaluator(feel, decision, inputs, facts);
        DmnEvaluator.Outcome outcome = run.evaluate();
        SimulationEvaluator.requireKnown(new ExpressionResult(null, outcome.missing(), outcome.reason()), element);
        List<Hit> hits =
                outcome.hits().stream().filter(hit -> !hit.outputs().isEmpty()).toList();
        List<Map<String, Object>> rows =
                hits.stream().map(hit -> requireKnown(hit.outputs(), element)).toList();
        if (decision.hitPolicy().equals("UNIQUE") && outcome.hits().size() > 1
                || decision.hitPolicy().equals("ANY") && Set.copyOf(rows).size() > 1) {
            throw new UndecidedException(Reason.STUCK, element);
        }
        Map<String, ExpressionResult> outputs = new LinkedHashMap<>();
        decision.outputs().forEach(output -> outputs.put(output.name(), run.output(outcome, output.name())));
        return new EvaluatedDecision(
                decision,
                hits.stream().map(Hit::row).filter(row -> !row.isEmpty()).toList(),
                rows,
                requireKnown(outputs, element),
                requireKnown(run.exportedOutputs(outcome), element));
    }

    private static boolean isRagged(DmnDecision decision, DmnDecision.Row row) {
        return row.conditions().size() != decision.inputs().size()
                || row.results().size() != decision.outputs().size();
    }

    private static Map<String, Object> requireKnown(Map<String, ExpressionResult> results, String element) {
        Map<String, Object> values = new LinkedHashMap<>();
        results.forEach((name, result) -> values.put(name, SimulationEvaluator.requireKnown(result, element)));
        return values;
    }

    /** Returns the result in the form that the engine passes to a step's mappings. */
    List<Map<String, Object>> result() {
        return decision.aggregation().isEmpty() || rows.isEmpty() ? rows : List.of(new HashMap<>(outputs));
    }

    /** @param recorded as returned by {@link RecordedTransition#decisionValues} */
    boolean matches(Map<String, Object> recorded) {
        if (recorded.get("rules") instanceof List<?> hit && !Set.copyOf(hit).equals(Set.copyOf(rules))) {
            return false;
        }
        return recorded.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("outputs."))
                .allMatch(entry -> RecordedValues.areEqual(
                        entry.getValue(),
                        outputInRecordedForm(entry.getKey().substring("outputs.".length()), entry.getValue())));
    }

    /** Returns an output in the recorded shape; records hold either the final result or each rule's value. */
    Object outputInRecordedForm(String name, Object recorded) {
        if (RecordedValues.areEqual(outputs.get(name), recorded)) {
            return outputs.get(name);
        }
        List<Object> perRule = new ArrayList<>();
        rows.stream().filter(row -> row.containsKey(name)).forEach(row -> perRule.add(row.get(name)));
        return perRule.size() > 1
                ? perRule
                : Stream.concat(perRule.stream(), Stream.of("null")).toList().getFirst();
    }
}

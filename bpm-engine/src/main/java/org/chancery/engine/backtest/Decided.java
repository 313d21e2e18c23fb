package org.chancery.engine.backtest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.conformance.DecisionRun;
import org.chancery.engine.conformance.DecisionRun.Hit;
import org.chancery.engine.conformance.Facts;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.conformance.Truth;
import org.chancery.engine.conformance.Values;

/**
 * The result of evaluating a decision.
 *
 * @param rules ids of the matched rules that have outputs
 * @param rows the outputs of each of those rules
 * @param outputs the decision's result by output name
 * @param passedOn the values visible to dependent decisions
 */
record Decided(
        Decision decision,
        List<String> rules,
        List<Map<String, Object>> rows,
        Map<String, Object> outputs,
        Map<String, Object> passedOn) {

    /**
     * @param inputs by column id
     * @throws Undecided if the result depends on an unknown value or the engine would fail
     */
    static Decided of(Feel feel, String element, Decision decision, Map<String, Truth> inputs, Facts facts) {
        if (decision.outputs().isEmpty() || decision.rows().stream().anyMatch(row -> isRagged(decision, row))) {
            throw new Undecided(Reason.NOT_INTERPRETED, element);
        }
        DecisionRun run = new DecisionRun(feel, decision, inputs, facts);
        DecisionRun.Outcome outcome = run.run();
        Computer.known(new Truth(null, outcome.missing(), outcome.reason()), element);
        List<Hit> hits =
                outcome.hits().stream().filter(hit -> !hit.answers().isEmpty()).toList();
        List<Map<String, Object>> rows =
                hits.stream().map(hit -> known(hit.answers(), element)).toList();
        if (decision.policy().equals("UNIQUE") && outcome.hits().size() > 1
                || decision.policy().equals("ANY") && Set.copyOf(rows).size() > 1) {
            throw new Undecided(Reason.STUCK, element);
        }
        Map<String, Truth> outputs = new LinkedHashMap<>();
        decision.outputs().forEach(output -> outputs.put(output.name(), run.answer(outcome, output.name())));
        return new Decided(
                decision,
                hits.stream().map(Hit::row).filter(row -> !row.isEmpty()).toList(),
                rows,
                known(outputs, element),
                known(run.passedOn(outcome), element));
    }

    private static boolean isRagged(Decision decision, Decision.Row row) {
        return row.conditions().size() != decision.inputs().size()
                || row.answers().size() != decision.outputs().size();
    }

    private static Map<String, Object> known(Map<String, Truth> truths, String element) {
        Map<String, Object> values = new LinkedHashMap<>();
        truths.forEach((name, truth) -> values.put(name, Computer.known(truth, element)));
        return values;
    }

    /** Returns the result in the form that the engine passes to a step's mappings. */
    List<Map<String, Object>> result() {
        return decision.aggregation().isEmpty() || rows.isEmpty() ? rows : List.of(new HashMap<>(outputs));
    }

    /** @param recorded as returned by {@link Told#decided} */
    boolean agreesWith(Map<String, Object> recorded) {
        if (recorded.get("rules") instanceof List<?> hit && !Set.copyOf(hit).equals(Set.copyOf(rules))) {
            return false;
        }
        return recorded.entrySet().stream()
                .filter(told -> told.getKey().startsWith("outputs."))
                .allMatch(told -> Values.same(
                        told.getValue(), like(told.getKey().substring("outputs.".length()), told.getValue())));
    }

    /** Returns an output in the recorded shape; records hold either the final result or each rule's value. */
    Object like(String name, Object recorded) {
        if (Values.same(outputs.get(name), recorded)) {
            return outputs.get(name);
        }
        List<Object> each = new ArrayList<>();
        rows.stream().filter(row -> row.containsKey(name)).forEach(row -> each.add(row.get(name)));
        return each.size() > 1
                ? each
                : Stream.concat(each.stream(), Stream.of("null")).toList().getFirst();
    }
}

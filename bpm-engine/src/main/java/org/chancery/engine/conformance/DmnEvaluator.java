package org.chancery.engine.conformance;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Re-evaluates a decision from its recorded inputs (DMN 1.3 chapter 8.2.11, hit policies). */
public final class DmnEvaluator {

    /** A matched rule with its outputs by name. */
    public record Hit(String row, Map<String, ExpressionResult> outputs) {}

    /**
     * @param hits the rules known to match
     * @param uncertain ids of the rules that may or may not match
     * @param missing names of the required inputs that are withheld
     */
    public record Outcome(List<Hit> hits, Set<String> uncertain, Set<String> missing, String reason) {
        public boolean isKnown() {
            return reason.isEmpty();
        }
    }

    private final FeelEvaluator feel;
    private final DmnDecision decision;
    private final Map<String, ExpressionResult> inputs;
    private final EvaluationFacts facts;

    /** @param inputs each input's value, or the reason it is unknown, by column id */
    public DmnEvaluator(
            FeelEvaluator feel, DmnDecision decision, Map<String, ExpressionResult> inputs, EvaluationFacts facts) {
        this.feel = feel;
        this.decision = decision;
        this.inputs = inputs;
        this.facts = facts;
    }

    public Outcome evaluate() {
        if (decision.literal().isPresent()) {
            ExpressionResult result = feelOnly(decision.literal().get(), text -> feel.evaluate(text, facts));
            String name = decision.outputs().getFirst().name();
            return new Outcome(List.of(new Hit("", Map.of(name, result))), Set.of(), result.missing(), result.reason());
        }
        List<Hit> hits = new ArrayList<>();
        Set<String> uncertain = new HashSet<>();
        Set<String> missing = new HashSet<>();
        String reason = decision.rows().isEmpty() ? "decision-kind" : "";
        for (DmnDecision.Row row : decision.rows()) {
            ExpressionResult match = matches(row);
            if (!match.known()) {
                uncertain.add(row.id());
                missing.addAll(match.missing());
                reason = match.reason();
            } else if (match.isTrue()) {
                hits.add(new Hit(row.id(), evaluateOutputs(row)));
                if (decision.hitPolicy().equals("FIRST")) {
                    break;
                }
            }
        }
        if (!Set.of("FIRST", "UNIQUE", "ANY", "COLLECT", "RULE ORDER").contains(decision.hitPolicy())) {
            reason = "decision-kind";
        }
        return new Outcome(List.copyOf(hits), uncertain, missing, reason);
    }

    /** Tests a rule. One false condition decides the result, even if others are unknown. */
    private ExpressionResult matches(DmnDecision.Row row) {
        ExpressionResult result = ExpressionResult.of(true);
        for (int i = 0; i < row.conditions().size(); i++) {
            ModelExpression condition = row.conditions().get(i);
            ExpressionResult input = inputs.get(decision.inputs().get(i).id());
            boolean hasTest = !condition.text().isBlank() && !condition.text().equals("-");
            ExpressionResult met = !hasTest
                    ? ExpressionResult.of(true)
                    : !input.known() ? input : feelOnly(condition, text -> feel.test(text, input.value(), facts));
            if (met.isFalse()) {
                return met;
            }
            if (!met.known()) {
                result = result.known() ? met : mergeUnknown(result, met);
            }
        }
        return result;
    }

    private static ExpressionResult mergeUnknown(ExpressionResult one, ExpressionResult other) {
        Set<String> missing = new HashSet<>(one.missing());
        missing.addAll(other.missing());
        return new ExpressionResult(null, missing, one.reason());
    }

    private Map<String, ExpressionResult> evaluateOutputs(DmnDecision.Row row) {
        Map<String, ExpressionResult> outputs = new LinkedHashMap<>();
        for (int i = 0; i < decision.outputs().size(); i++) {
            ModelExpression output = row.results().get(i);
            if (!output.text().isBlank()) { // a blank cell produces no output, not a null output
                outputs.put(decision.outputs().get(i).name(), feelOnly(output, text -> feel.evaluate(text, facts)));
            }
        }
        return outputs;
    }

    private static ExpressionResult feelOnly(ModelExpression expression, Function<String, ExpressionResult> feel) {
        return expression.isFeel() ? feel.apply(expression.text()) : ExpressionResult.unknown("language");
    }

    /** Returns one output of the decision: the aggregate, the single value or the list of values. */
    public ExpressionResult output(Outcome outcome, String name) {
        List<ExpressionResult> all = outcome.hits().stream()
                .flatMap(hit -> Stream.ofNullable(hit.outputs().get(name)))
                .toList();
        for (ExpressionResult output : all) {
            if (!output.known()) {
                return output;
            }
        }
        List<Object> values = all.stream().map(ExpressionResult::value).toList();
        if (!decision.hitPolicy().equals("COLLECT") && !decision.hitPolicy().equals("RULE ORDER")) {
            return ExpressionResult.of(values.isEmpty() ? null : values.getFirst());
        }
        return decision.aggregation().isEmpty() ? ExpressionResult.of(values) : aggregate(values);
    }

    /**
     * Returns the outputs visible to later decisions in the same evaluation. If no rule sets an output, they see the
     * previous value of that name.
     */
    public Map<String, ExpressionResult> exportedOutputs(Outcome outcome) {
        Map<String, ExpressionResult> outputs = new HashMap<>();
        decision.outputs().stream().map(DmnDecision.Output::name).forEach(name -> {
            if (!outcome.isKnown()) {
                outputs.put(name, new ExpressionResult(null, outcome.missing(), outcome.reason()));
            } else if (outcome.hits().stream().anyMatch(hit -> hit.outputs().containsKey(name))) {
                outputs.put(name, output(outcome, name));
            }
        });
        return outputs;
    }

    private ExpressionResult aggregate(List<Object> values) {
        if (decision.aggregation().equals("COUNT")) {
            return ExpressionResult.of(BigDecimal.valueOf(values.size()));
        }
        List<BigDecimal> numbers = new ArrayList<>();
        for (Object value : values) {
            if (!(value instanceof Number)) {
                return ExpressionResult.unknown("decision-kind");
            }
            numbers.add(new BigDecimal(value.toString()));
        }
        return ExpressionResult.of(
                switch (decision.aggregation()) {
                    case "SUM" -> numbers.stream().reduce(BigDecimal::add).orElse(null);
                    case "MIN" -> numbers.stream().min(BigDecimal::compareTo).orElse(null);
                    default -> numbers.stream().max(BigDecimal::compareTo).orElse(null);
                });
    }
}

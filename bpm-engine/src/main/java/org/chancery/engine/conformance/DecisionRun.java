package org.chancery.engine.conformance;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Re-evaluates a decision from its recorded inputs (DMN 1.3 chapter 8.2.11, hit policies). */
public final class DecisionRun {

    /** A matched rule with its outputs by name. */
    public record Hit(String row, Map<String, Truth> answers) {}

    /**
     * @param hits the rules known to match
     * @param doubtful ids of the rules that may or may not match
     * @param missing names of the required inputs that are withheld
     */
    public record Outcome(List<Hit> hits, Set<String> doubtful, Set<String> missing, String reason) {
        public boolean known() {
            return reason.isEmpty();
        }
    }

    private final Feel feel;
    private final Decision decision;
    private final Map<String, Truth> inputs;
    private final Facts facts;

    /** @param inputs each input's value, or the reason it is unknown, by column id */
    public DecisionRun(Feel feel, Decision decision, Map<String, Truth> inputs, Facts facts) {
        this.feel = feel;
        this.decision = decision;
        this.inputs = inputs;
        this.facts = facts;
    }

    public Outcome run() {
        if (decision.literal().isPresent()) {
            Truth result = feelOnly(decision.literal().get(), text -> feel.evaluate(text, facts));
            String name = decision.outputs().getFirst().name();
            return new Outcome(List.of(new Hit("", Map.of(name, result))), Set.of(), result.missing(), result.reason());
        }
        List<Hit> hits = new ArrayList<>();
        Set<String> doubtful = new HashSet<>();
        Set<String> missing = new HashSet<>();
        String reason = decision.rows().isEmpty() ? "decision-kind" : "";
        for (Decision.Row row : decision.rows()) {
            Truth applies = applies(row);
            if (!applies.known()) {
                doubtful.add(row.id());
                missing.addAll(applies.missing());
                reason = applies.reason();
            } else if (applies.yes()) {
                hits.add(new Hit(row.id(), answers(row)));
                if (decision.policy().equals("FIRST")) {
                    break;
                }
            }
        }
        if (!Set.of("FIRST", "UNIQUE", "ANY", "COLLECT", "RULE ORDER").contains(decision.policy())) {
            reason = "decision-kind";
        }
        return new Outcome(List.copyOf(hits), doubtful, missing, reason);
    }

    /** Tests a rule. One false condition decides the result, even if others are unknown. */
    private Truth applies(Decision.Row row) {
        Truth doubt = Truth.of(true);
        for (int i = 0; i < row.conditions().size(); i++) {
            Expression condition = row.conditions().get(i);
            Truth input = inputs.get(decision.inputs().get(i).id());
            boolean asks = !condition.text().isBlank() && !condition.text().equals("-");
            Truth met = !asks
                    ? Truth.of(true)
                    : !input.known() ? input : feelOnly(condition, text -> feel.test(text, input.value(), facts));
            if (met.no()) {
                return met;
            }
            if (!met.known()) {
                doubt = doubt.known() ? met : both(doubt, met);
            }
        }
        return doubt;
    }

    private static Truth both(Truth one, Truth other) {
        Set<String> missing = new HashSet<>(one.missing());
        missing.addAll(other.missing());
        return new Truth(null, missing, one.reason());
    }

    private Map<String, Truth> answers(Decision.Row row) {
        Map<String, Truth> answers = new LinkedHashMap<>();
        for (int i = 0; i < decision.outputs().size(); i++) {
            Expression answer = row.answers().get(i);
            if (!answer.text().isBlank()) { // a blank cell produces no output, not a null output
                answers.put(decision.outputs().get(i).name(), feelOnly(answer, text -> feel.evaluate(text, facts)));
            }
        }
        return answers;
    }

    private interface Computing {
        Truth compute(String text);
    }

    private static Truth feelOnly(Expression expression, Computing computing) {
        return expression.isFeel() ? computing.compute(expression.text()) : Truth.unknown("language");
    }

    /** Returns one output of the decision: the aggregate, the single value or the list of values. */
    public Truth answer(Outcome outcome, String name) {
        List<Truth> all = outcome.hits().stream()
                .flatMap(hit -> Stream.ofNullable(hit.answers().get(name)))
                .toList();
        for (Truth answer : all) {
            if (!answer.known()) {
                return answer;
            }
        }
        List<Object> values = all.stream().map(Truth::value).toList();
        if (!decision.policy().equals("COLLECT") && !decision.policy().equals("RULE ORDER")) {
            return Truth.of(values.isEmpty() ? null : values.getFirst());
        }
        return decision.aggregation().isEmpty() ? Truth.of(values) : aggregate(values);
    }

    /**
     * Returns the outputs visible to later decisions in the same evaluation. If no rule sets an output, they see the
     * previous value of that name.
     */
    public Map<String, Truth> passedOn(Outcome outcome) {
        Map<String, Truth> answers = new HashMap<>();
        decision.outputs().stream().map(Decision.Output::name).forEach(name -> {
            if (!outcome.known()) {
                answers.put(name, new Truth(null, outcome.missing(), outcome.reason()));
            } else if (outcome.hits().stream().anyMatch(hit -> hit.answers().containsKey(name))) {
                answers.put(name, answer(outcome, name));
            }
        });
        return answers;
    }

    private Truth aggregate(List<Object> values) {
        if (decision.aggregation().equals("COUNT")) {
            return Truth.of(BigDecimal.valueOf(values.size()));
        }
        List<BigDecimal> numbers = new ArrayList<>();
        for (Object value : values) {
            if (!(value instanceof Number)) {
                return Truth.unknown("decision-kind");
            }
            numbers.add(new BigDecimal(value.toString()));
        }
        return Truth.of(
                switch (decision.aggregation()) {
                    case "SUM" -> numbers.stream().reduce(BigDecimal::add).orElse(null);
                    case "MIN" -> numbers.stream().min(BigDecimal::compareTo).orElse(null);
                    default -> numbers.stream().max(BigDecimal::compareTo).orElse(null);
                });
    }
}

package org.chancery.engine.backtest;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.BacktestService.Reason;
import org.chancery.engine.conformance.DmnDecision;
import org.chancery.engine.conformance.EvaluationFacts;
import org.chancery.engine.conformance.ExpressionResult;
import org.chancery.engine.conformance.FeelEvaluator;
import org.chancery.engine.conformance.ModelExpression;
import org.chancery.engine.conformance.ProcessNode;

/** Evaluates the conditions, mappings, timers and decisions of one simulation, within a budget. */
final class SimulationEvaluator {

    private static final Pattern VARIABLE = Pattern.compile("\\s*[#$]\\{\\s*([A-Za-z_]\\w*)\\s*}\\s*");
    private static final Set<String> LITERALS = Set.of("true", "false", "null");

    /** Counts token moves, expressions and table cells. A business registration uses a few hundred. */
    private static final int BUDGET = 50_000;

    private static final int MAX_CHAIN_LENGTH = 100;

    private final FeelEvaluator feel;
    private final SimulationPlan model;
    private long spent;

    SimulationEvaluator(FeelEvaluator feel, SimulationPlan model) {
        this.feel = feel;
        this.model = model;
    }

    /** @throws UndecidedException if the budget is exhausted, which suggests an infinite loop */
    void consumeBudget(long units, String element) {
        spent += units;
        if (spent > BUDGET) {
            throw new UndecidedException(Reason.STUCK, element);
        }
    }

    /** @throws UndecidedException if the value is unknown */
    static Object requireKnown(ExpressionResult result, String element) {
        if (result.known()) {
            return result.value();
        }
        throw result.missing().stream()
                .sorted()
                .findFirst()
                .map(fact -> new UndecidedException(Reason.UNKNOWN_FACT, element, fact))
                .orElseGet(() -> new UndecidedException(Reason.NOT_INTERPRETED, element));
    }

    boolean evaluateCondition(ModelExpression condition, SimulatedVariables variables, String element) {
        consumeBudget(1, element);
        if (requireKnown(feel.evaluate(condition, variables.facts()), element) instanceof Boolean satisfied) {
            return satisfied;
        }
        throw new UndecidedException(Reason.STUCK, element);
    }

    /** Evaluates a mapping. The result may be {@link SimulatedVariables#UNKNOWN}, which matters only if it is read. */
    Object evaluate(ModelExpression expression, SimulatedVariables variables, String element) {
        consumeBudget(1, element);
        if (expression.language().isEmpty()) {
            Optional<String> name = variableName(expression.text());
            if (name.isPresent()) {
                return variables.read(name.get());
            }
            if (!expression.text().contains("${") && !expression.text().contains("#{")) {
                return expression.text().isEmpty() ? null : expression.text();
            }
        }
        ExpressionResult value = feel.evaluate(expression, variables.facts());
        return value.known() ? value.value() : SimulatedVariables.UNKNOWN;
    }

    /** Returns the variable name if the text has the form {@code ${name}}. */
    static Optional<String> variableName(String text) {
        Matcher variable = VARIABLE.matcher(text);
        return variable.matches() && !LITERALS.contains(variable.group(1))
                ? Optional.of(variable.group(1))
                : Optional.empty();
    }

    /** Returns when a timer that starts now will fire. */
    Instant dueDate(ProcessNode timer, SimulatedVariables variables, Instant now) {
        String text = timer.event().detail();
        Object value = evaluate(new ModelExpression(text, ""), variables, timer.id());
        if (value == SimulatedVariables.UNKNOWN && variableName(text).isPresent()) {
            throw new UndecidedException(
                    Reason.UNKNOWN_FACT, timer.id(), variableName(text).get());
        }
        if (value == null) {
            throw new UndecidedException(Reason.STUCK, timer.id());
        }
        try {
            return switch (model.detail(timer).timer()) {
                case "timeDate" ->
                    value instanceof Instant at
                            ? at
                            : OffsetDateTime.parse(value.toString()).toInstant();
                case "timeDuration" -> now.plus(Duration.parse(value.toString()));
                default -> throw new UndecidedException(Reason.NOT_INTERPRETED, timer.id());
            };
        } catch (DateTimeException | ArithmeticException unsupported) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, timer.id());
        }
    }

    /** Evaluates a step's decision after its required decisions, and appends each result to the list. */
    EvaluatedDecision decide(ProcessNode step, SimulatedVariables variables, List<EvaluatedDecision> all) {
        decide(step.decisionCall().decision(), step.id(), variables.newChildScope(), all, new HashSet<>());
        return all.getLast();
    }

    private void decide(
            String key, String element, SimulatedVariables variables, List<EvaluatedDecision> all, Set<String> seen) {
        DmnDecision decision = model.decisions.get(key);
        if (decision == null || seen.size() > MAX_CHAIN_LENGTH) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, element);
        }
        if (!seen.add(key)) {
            return;
        }
        decision.required().stream().sorted().forEach(required -> decide(required, element, variables, all, seen));
        consumeBudget((long) (decision.rows().size() + 1) * (decision.inputs().size() + 1), element);
        EvaluationFacts facts = variables.facts();
        Map<String, ExpressionResult> inputs = new HashMap<>();
        decision.inputs().forEach(input -> inputs.put(input.id(), feel.evaluate(input.expression(), facts)));
        EvaluatedDecision decided = EvaluatedDecision.of(feel, element, decision, inputs, facts);
        decided.exported().forEach((name, value) -> variables.setLocal(new StepEffect.Assigned(name, value, false)));
        all.add(decided);
    }
}

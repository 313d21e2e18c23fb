package org.chancery.engine.backtest;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.conformance.ExpressionResult;
import org.chancery.engine.conformance.FeelEvaluator;
import org.chancery.engine.conformance.ModelExpression;
import org.chancery.engine.conformance.ProcessNode;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.reevaluation.ReplayedVariables;

/** Evaluates the conditions, mappings, timers and decisions of one simulation, within a budget. */
final class BacktestExpressionEvaluator {

    private static final Pattern VARIABLE = Pattern.compile("\\s*[#$]\\{\\s*([A-Za-z_]\\w*)\\s*}\\s*");
    private static final Set<String> LITERALS = Set.of("true", "false", "null");

    /** Counts token moves, expressions and decisions. A business registration uses a few hundred. */
    private static final int BUDGET = 50_000;

    private final FeelEvaluator feel;
    private final BacktestPlan model;
    private long spent;

    BacktestExpressionEvaluator(FeelEvaluator feel, BacktestPlan model) {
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
                .orElseGet(() -> new UndecidedException(
                        result.reason().equals("failed") ? Reason.STUCK : Reason.NOT_INTERPRETED, element));
    }

    boolean evaluateCondition(ModelExpression condition, ReplayedVariables variables, String element) {
        consumeBudget(1, element);
        if (Objects.requireNonNullElse(requireKnown(feel.evaluate(condition, variables.facts()), element), false)
                instanceof Boolean satisfied) {
            return satisfied;
        }
        throw new UndecidedException(Reason.STUCK, element);
    }

    /** Evaluates a mapping. The result may be {@link ReplayedVariables#UNKNOWN}, which matters only if it is read. */
    Object evaluate(ModelExpression expression, ReplayedVariables variables, String element) {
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
        return value.known() ? value.value() : ReplayedVariables.UNKNOWN;
    }

    /** Returns the variable name if the text has the form {@code ${name}}. */
    static Optional<String> variableName(String text) {
        Matcher variable = VARIABLE.matcher(text);
        return variable.matches() && !LITERALS.contains(variable.group(1))
                ? Optional.of(variable.group(1))
                : Optional.empty();
    }

    /** Returns when a timer that starts now will fire. */
    Instant dueDate(ProcessNode timer, ReplayedVariables variables, Instant now) {
        String text = timer.event().detail();
        Object value = evaluate(new ModelExpression(text, ""), variables, timer.id());
        if (value == ReplayedVariables.UNKNOWN && variableName(text).isPresent()) {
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
    DecisionOutcome decide(ProcessNode step, ReplayedVariables variables, Instant now, List<DecisionOutcome> all) {
        DmnDecision decision = model.decisions.get(step.decisionCall().decision());
        if (decision == null) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, step.id());
        }
        consumeBudget(decision.evaluationOrder().size(), step.id());
        requireKnown(
                feel.compute(
                        () -> decision.inputs().keySet(),
                        variables.facts(),
                        given -> all.addAll(decision.evaluateWithRequirements(given, now))),
                step.id());
        return all.getLast();
    }
}

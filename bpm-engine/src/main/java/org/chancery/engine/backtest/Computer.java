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
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.conformance.Expression;
import org.chancery.engine.conformance.Facts;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.conformance.Node;
import org.chancery.engine.conformance.Truth;

/** Evaluates the conditions, mappings, timers and decisions of one simulation, within a budget. */
final class Computer {

    private static final Pattern VARIABLE = Pattern.compile("\\s*[#$]\\{\\s*([A-Za-z_]\\w*)\\s*}\\s*");
    private static final Set<String> LITERALS = Set.of("true", "false", "null");

    /** Counts token moves, expressions and table cells. A business registration uses a few hundred. */
    private static final int BUDGET = 50_000;

    private static final int LONGEST_CHAIN = 100;

    private final Feel feel;
    private final Plan plan;
    private long spent;

    Computer(Feel feel, Plan plan) {
        this.feel = feel;
        this.plan = plan;
    }

    /** @throws Undecided if the budget is exhausted, which suggests an infinite loop */
    void spend(long units, String element) {
        spent += units;
        if (spent > BUDGET) {
            throw new Undecided(Reason.STUCK, element);
        }
    }

    /** @throws Undecided if the value is unknown */
    static Object known(Truth truth, String element) {
        if (truth.known()) {
            return truth.value();
        }
        throw truth.missing().stream()
                .sorted()
                .findFirst()
                .map(fact -> new Undecided(Reason.UNKNOWN_FACT, element, fact))
                .orElseGet(() -> new Undecided(Reason.NOT_INTERPRETED, element));
    }

    boolean holds(Expression condition, Variables variables, String element) {
        spend(1, element);
        if (known(feel.evaluate(condition, variables.facts()), element) instanceof Boolean holds) {
            return holds;
        }
        throw new Undecided(Reason.STUCK, element);
    }

    /** Evaluates a mapping. The result may be {@link Variables#UNKNOWN}, which matters only if it is read. */
    Object value(Expression expression, Variables variables, String element) {
        spend(1, element);
        if (expression.language().isEmpty()) {
            Optional<String> name = variable(expression.text());
            if (name.isPresent()) {
                return variables.read(name.get());
            }
            if (!expression.text().contains("${") && !expression.text().contains("#{")) {
                return expression.text().isEmpty() ? null : expression.text();
            }
        }
        Truth value = feel.evaluate(expression, variables.facts());
        return value.known() ? value.value() : Variables.UNKNOWN;
    }

    /** Returns the variable name if the text has the form {@code ${name}}. */
    static Optional<String> variable(String text) {
        Matcher variable = VARIABLE.matcher(text);
        return variable.matches() && !LITERALS.contains(variable.group(1))
                ? Optional.of(variable.group(1))
                : Optional.empty();
    }

    /** Returns when a timer that starts now will fire. */
    Instant due(Node timer, Variables variables, Instant now) {
        String text = timer.event().detail();
        Object value = value(new Expression(text, ""), variables, timer.id());
        if (value == Variables.UNKNOWN && variable(text).isPresent()) {
            throw new Undecided(Reason.UNKNOWN_FACT, timer.id(), variable(text).get());
        }
        if (value == null) {
            throw new Undecided(Reason.STUCK, timer.id());
        }
        try {
            return switch (plan.detail(timer).timer()) {
                case "timeDate" ->
                    value instanceof Instant at
                            ? at
                            : OffsetDateTime.parse(value.toString()).toInstant();
                case "timeDuration" -> now.plus(Duration.parse(value.toString()));
                default -> throw new Undecided(Reason.NOT_INTERPRETED, timer.id());
            };
        } catch (DateTimeException | ArithmeticException inMonthsOrNoTime) {
            throw new Undecided(Reason.NOT_INTERPRETED, timer.id());
        }
    }

    /** Evaluates a step's decision after its required decisions, and appends each result to the list. */
    Decided decide(Node step, Variables variables, List<Decided> all) {
        decide(step.ruling().decision(), step.id(), variables.inner(), all, new HashSet<>());
        return all.getLast();
    }

    private void decide(String key, String element, Variables variables, List<Decided> all, Set<String> seen) {
        Decision decision = plan.decisions.get(key);
        if (decision == null || seen.size() > LONGEST_CHAIN) {
            throw new Undecided(Reason.NOT_INTERPRETED, element);
        }
        if (!seen.add(key)) {
            return;
        }
        decision.required().stream().sorted().forEach(first -> decide(first, element, variables, all, seen));
        spend((long) (decision.rows().size() + 1) * (decision.inputs().size() + 1), element);
        Facts facts = variables.facts();
        Map<String, Truth> inputs = new HashMap<>();
        decision.inputs().forEach(input -> inputs.put(input.id(), feel.evaluate(input.expression(), facts)));
        Decided decided = Decided.of(feel, element, decision, inputs, facts);
        decided.passedOn().forEach((name, value) -> variables.setHere(new Effect.Assigned(name, value, false)));
        all.add(decided);
    }
}

package org.chancery.engine.conformance;

import java.time.ZoneId;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.expression.FeelEnvironment;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.expression.JuelTemplate;

/**
 * Evaluates FEEL, JUEL and decisions on the facts that are visible, within a budget. Whatever needs a withheld fact,
 * fails or exceeds the budget has an unknown result. Not thread-safe.
 */
public final class FeelEvaluator {

    /** Three times what the engine allows one command, since some expressions are checked more than once. */
    private static final long MAX_UNITS = 150_000_000;

    private final Supplier<ZoneId> zone;
    private long spent;

    private static final class WithheldFactException extends RuntimeException {
        WithheldFactException() {
            super(null, null, false, false);
        }
    }

    /** @param zone supplies the zone of times without an offset */
    public FeelEvaluator(Supplier<ZoneId> zone) {
        this.zone = zone;
    }

    /** Starts the budget of the next record. */
    void resetBudget() {
        spent = 0;
    }

    /** Evaluates an expression from a BPMN model, where the default language is JUEL. */
    public ExpressionResult evaluate(ModelExpression expression, EvaluationFacts facts) {
        try {
            spend(expression.text().length());
            if (expression.isFeel()) {
                FeelExpression feel = FeelExpression.parse(expression.text());
                return compute(
                        feel::variableNames,
                        facts,
                        given -> feel.evaluate(given.variables(), given.zone(), given.meter()));
            }
            if (expression.language().isEmpty() || expression.language().equalsIgnoreCase("juel")) {
                JuelTemplate juel = JuelTemplate.parse(expression.text());
                return compute(juel::variableNames, facts, given -> juel.evaluate(given.variables(), given.zone()));
            }
            return ExpressionResult.unknown("language");
        } catch (EngineException unsupported) {
            spent += MAX_UNITS / 10; // a failure to parse is not cached, and may have been costly
            return ExpressionResult.unknown("language");
        } catch (IllegalArgumentException unsupported) {
            return ExpressionResult.unknown(spent > MAX_UNITS ? "failed" : "language");
        }
    }

    /** @param names supplies the variables that the computation may read, to report those that are withheld */
    public ExpressionResult compute(
            Supplier<Set<String>> names, EvaluationFacts facts, Function<FeelEnvironment, Object> computation) {
        try {
            return ExpressionResult.of(
                    computation.apply(new FeelEnvironment(name -> read(name, facts), zone.get(), this::spend)));
        } catch (WithheldFactException e) {
            return ExpressionResult.missing(names.get().stream()
                    .filter(name -> !name.equals(DmnDecision.TIME))
                    .filter(facts.withheld())
                    .collect(Collectors.toSet()));
        } catch (EngineException | IllegalArgumentException e) {
            return ExpressionResult.unknown("failed");
        }
    }

    private Object read(String name, EvaluationFacts facts) {
        if (facts.withheld().test(name)) {
            throw new WithheldFactException();
        }
        Object value = CaseValues.asVariable(facts.values().get(name), zone.get());
        spend(String.valueOf(value).length());
        return value;
    }

    private void spend(long units) {
        spent += units;
        if (spent > MAX_UNITS) {
            throw new IllegalArgumentException("the expressions are too costly to check");
        }
    }
}

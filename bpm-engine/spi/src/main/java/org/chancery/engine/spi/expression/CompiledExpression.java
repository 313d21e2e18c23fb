package org.chancery.engine.spi.expression;

import java.time.ZoneId;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.chancery.engine.api.EngineException;
import org.jspecify.annotations.Nullable;

/**
 * A parsed FEEL expression (DMN 1.5 chapter 10). Immutable and thread-safe. Every failure is an
 * {@link EngineException.NotPermitted} with one of the codes below, which quotes the model but never a value.
 */
public interface CompiledExpression {

    String INVALID = "model.feel-syntax";
    String FORBIDDEN = "model.feel";
    String TYPE_ERROR = "model.feel-type";
    String TOO_COSTLY = "model.budget-exceeded";

    /** Parses an expression outside a DMN file. Recent results are cached. */
    static CompiledExpression parse(String text) {
        return ExpressionCompiler.INSTANCE.compileExpression(text);
    }

    /** Returns every variable that the expression may read. */
    Set<String> variableNames();

    /** Returns the variables outside filters. Inside a filter, a name may also be a field of the items. */
    Set<String> requiredNames();

    /** Evaluates the expression within the budget of one evaluation. */
    @Nullable
    Object evaluate(Function<String, @Nullable Object> variables, ZoneId zone);

    /**
     * @param variables returns a case value, or null if the variable is not set; its exceptions propagate
     * @param zone the zone of times without an offset
     * @param meter receives the units spent, even if the evaluation fails
     * @return a case value
     */
    @Nullable
    Object evaluate(Function<String, @Nullable Object> variables, ZoneId zone, LongConsumer meter);
}

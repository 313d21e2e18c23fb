package org.chancery.engine.spi.expression;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A parsed DMN decision. It fails like a {@link CompiledExpression}. Thread-safe. */
public interface CompiledDecision {

    /**
     * @param rules the ids of the rules that the hit policy selected
     * @param rows the result as Camunda's {@code decisionResult}
     */
    record Result(List<String> rules, List<Map<String, @Nullable Object>> rows) {}

    /** Parses a DMN file, and returns its decisions by id. */
    static Map<String, CompiledDecision> parseAll(byte[] dmn) {
        return ExpressionCompiler.INSTANCE.compileDecisions(dmn);
    }

    String id();

    /** Returns the variables that the caller must provide, with the name of the expected type or an empty string. */
    Map<String, String> inputs();

    /** Returns all that this decision itself may read, including the results of required decisions. */
    Set<String> variableNames();

    /** Returns the decisions that this one requires, directly or not. It sees their results and no others. */
    List<? extends CompiledDecision> requirements();

    /**
     * Evaluates the decision after those that it requires.
     *
     * @param variables returns a case value, or null if the variable is not set; its exceptions propagate
     * @param zone the zone of times without an offset
     * @param time the value of the input {@code decisionTime}
     */
    Result evaluate(Function<String, @Nullable Object> variables, ZoneId zone, Instant time);
}

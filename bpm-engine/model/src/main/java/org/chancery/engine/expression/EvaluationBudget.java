package org.chancery.engine.expression;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.Period;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.kie.dmn.feel.lang.types.BuiltInType;
import org.kie.dmn.feel.lang.types.impl.ComparablePeriod;
import org.kie.dmn.feel.runtime.Range;
import org.kie.dmn.feel.runtime.custom.ZoneTime;
import org.kie.dmn.feel.util.BuiltInTypeUtils;
import org.kie.dmn.feel.util.NumberEvalHelper;

/**
 * The time, memory and stack that one evaluation may use (I10). Work is counted in units of about one character, so
 * the outcome does not depend on the machine. Every intermediate value is charged in full. Not thread-safe.
 */
final class EvaluationBudget {

    static final int MAX_DIGITS = 1_000;
    static final int ITEM_UNITS = 50;

    private static final int MAX_ITEMS = 2_000;
    private static final int MAX_TEXT_LENGTH = 20_000;
    private static final int MAX_NESTING = 50;
    private static final int MAX_DEPTH = 200;
    private static final long MAX_UNITS = 5_000_000;

    private long spent;
    private int depth;
    private int items;
    private RuntimeException failure;

    static void require(boolean withinLimit) {
        if (!withinLimit) {
            throw new EngineException.NotPermitted(FeelExpression.TOO_COSTLY, Map.of());
        }
    }

    /** Keeps the first failure, because the library swallows exceptions. Every later step throws it again. */
    RuntimeException fail(RuntimeException cause) {
        failure = Objects.requireNonNullElse(failure, cause);
        return failure;
    }

    void spend(long units) {
        if (failure != null) {
            throw failure;
        }
        spent += units;
        require(spent <= MAX_UNITS);
    }

    long spent() {
        return Math.min(spent, MAX_UNITS);
    }

    /** Runs one step, charges for its result and returns that in the library's representation. */
    Object step(String source, Supplier<Object> step) {
        try {
            spend(0);
            require(++depth <= MAX_DEPTH);
            Object result = step.get();
            depth--;
            items = 0;
            return admit(result, 0);
        } catch (RuntimeException e) { // the library's messages quote values, so they are dropped
            throw fail(e instanceof EngineException ? e : FeelExpression.failure(FeelExpression.TYPE_ERROR, source));
        }
    }

    private Object admit(Object value, int nesting) {
        spend(ITEM_UNITS);
        require(items++ <= MAX_ITEMS && nesting <= MAX_NESTING);
        return switch (value) {
            case null -> null;
            case String text -> {
                require(text.length() <= MAX_TEXT_LENGTH);
                spend(text.length());
                yield text;
            }
            case Number any -> {
                BigDecimal number = NumberEvalHelper.getBigDecimalOrNull(any);
                long digits = number.precision() + Math.abs((long) number.scale());
                require(digits <= MAX_DIGITS);
                spend(digits * digits / ITEM_UNITS);
                yield nesting == 0 ? number : FeelValues.canonical(number); // the library compares items with equals()
            }
            case List<?> list ->
                list.stream().map(item -> admit(item, nesting + 1)).toList();
            case Map<?, ?> context -> {
                Map<String, Object> entries = new LinkedHashMap<>();
                context.forEach((key, entry) -> {
                    spend(key.toString().length());
                    entries.put(key.toString(), admit(entry, nesting + 1));
                });
                yield entries;
            }
            case Range range -> {
                spend(range.toString().length());
                yield range;
            }
            case Period period -> new ComparablePeriod(period.normalized());
            case OffsetDateTime moment -> moment.toZonedDateTime();
            // Its offset would depend on the day of the evaluation.
            case ZoneTime time -> throw FeelExpression.failure(FeelExpression.FORBIDDEN, "time(\"…@zone\")");
            default -> {
                if (BuiltInTypeUtils.determineTypeFromInstance(value) == BuiltInType.UNKNOWN) {
                    throw FeelExpression.failure(FeelExpression.FORBIDDEN, "Java");
                }
                yield value;
            }
        };
    }
}

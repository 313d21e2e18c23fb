package org.chancery.engine.expression;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.chancery.engine.api.value.CaseValues;
import org.kie.dmn.feel.lang.ast.AtLiteralNode;
import org.kie.dmn.feel.lang.ast.InfixOperator;
import org.kie.dmn.feel.lang.ast.dialectHandlers.DefaultDialectHandler;
import org.kie.dmn.feel.lang.types.impl.ComparablePeriod;
import org.kie.dmn.feel.runtime.FEELFunction;
import org.kie.dmn.feel.runtime.Range;
import org.kie.dmn.feel.runtime.UnaryTest;
import org.kie.dmn.feel.util.EvalHelper;

/**
 * Compares and converts values. The library ignores offsets and fractions of a second when it compares times, and
 * gives no error for values of different types.
 */
final class FeelValues {

    private static final int MAX_ISO_LENGTH = 100;

    private FeelValues() {}

    /** Fails the current {@linkplain EvaluationBudget#step step} with a type error unless the condition holds. */
    static void requireType(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
    }

    static BigDecimal canonical(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }

    /** Converts a result to a case value. Functions and ranges are not case values. */
    static Object export(Object value, String source) {
        return switch (value) {
            case null -> null;

            case ComparablePeriod period -> period.asPeriod().normalized();
            case List<?> list -> list.stream().map(item -> export(item, source)).toList();
            case Map<?, ?> context -> {
                Map<String, Object> entries = new TreeMap<>();
                context.forEach((key, entry) -> entries.put((String) key, export(entry, source)));
                yield entries;
            }
            default -> {
                if (value instanceof FEELFunction || value instanceof Range || value instanceof UnaryTest) {
                    throw FeelExpression.failure(FeelExpression.TYPE_ERROR, source);
                }
                yield CaseValues.normalize(value);
            }
        };
    }

    /** Reads a property without the library's fallback to Java methods. */
    static Object property(Object owner, String name) {
        if (owner instanceof List<?> list) {
            return list.stream().map(item -> property(item, name)).toList();
        }
        requireType(owner == null
                || owner instanceof Map
                || owner instanceof Temporal
                || owner instanceof TemporalAmount
                || owner instanceof Range);
        EvalHelper.PropertyValueResult found = EvalHelper.getDefinedValue(owner, name);
        requireType(found.isDefined() || owner == null || owner instanceof Map || name.equals("timezone"));
        return found.toOptional().orElse(null);
    }

    /** Returns the date, time or duration that an ISO 8601 string stands for, and any other value unchanged. */
    static Object parseTemporal(Object value, FeelScope scope) {
        String function = value instanceof String text && text.length() <= MAX_ISO_LENGTH
                ? AtLiteralNode.fromAtValue(text).fnName
                : null;
        if (function == null) {
            return value;
        }
        scope.budget.spend(FeelFunctions.CALL_UNITS);
        return Objects.requireNonNullElse(
                FeelFunctions.LIBRARY.get(function).invokeReflectively(scope.current(), new Object[] {value}), value);
    }

    /** Returns the moment of a date or date-time in the office's zone, and any other value unchanged. */
    static Object atZone(Object value, ZoneId zone) {
        return switch (value) {
            case LocalDate day -> day.atStartOfDay(zone);
            case LocalDateTime local -> local.atZone(zone);
            case null, default -> value;
        };
    }

    /** @return null if the values have different types */
    static Boolean areEqual(Object left, Object right, FeelScope scope) {
        if (left == null || right == null) {
            return left == right;
        }
        if (left instanceof List<?> one && right instanceof List<?> other) {
            return one.size() == other.size()
                    && IntStream.range(0, one.size())
                            .allMatch(i -> Boolean.TRUE.equals(areEqual(one.get(i), other.get(i), scope)));
        }
        if (left instanceof Map<?, ?> one && right instanceof Map<?, ?> other) {
            return one.keySet().equals(other.keySet())
                    && one.keySet().stream()
                            .allMatch(key -> Boolean.TRUE.equals(areEqual(one.get(key), other.get(key), scope)));
        }
        Integer order = compare(left, right, scope);
        return order != null
                ? Boolean.valueOf(order == 0)
                : DefaultDialectHandler.isEqual(left, right, () -> null, () -> null);
    }

    /** Applies a comparison operator. The result is null only if an ordering has a null operand. */
    static Boolean holds(Object left, InfixOperator operator, Object right, FeelScope scope) {
        if (operator == InfixOperator.EQ || operator == InfixOperator.NE) {
            Boolean equal = areEqual(left, right, scope);
            requireType(equal != null);
            return equal == (operator == InfixOperator.EQ);
        }
        if (left == null || right == null) {
            return null;
        }
        Integer order = compare(left, right, scope);
        requireType(order != null);
        return switch (operator) {
            case LT -> order < 0;
            case LTE -> order <= 0;
            case GT -> order > 0;
            default -> order >= 0;
        };
    }

    /** @return null if the values have no order */
    private static Integer compare(Object left, Object right, FeelScope scope) {
        Object one = atZone(right instanceof Temporal ? parseTemporal(left, scope) : left, scope.zone());
        Object other = atZone(left instanceof Temporal ? parseTemporal(right, scope) : right, scope.zone());
        return switch (one) {
            case BigDecimal a when other instanceof BigDecimal b -> a.compareTo(b);
            case String a when other instanceof String b -> a.compareTo(b);
            case ZonedDateTime a
            when other instanceof ZonedDateTime b -> a.toInstant().compareTo(b.toInstant());
            case LocalTime a when other instanceof LocalTime b -> a.compareTo(b);
            case OffsetTime a when other instanceof OffsetTime b -> a.isEqual(b) ? 0 : a.compareTo(b);
            case Duration a when other instanceof Duration b -> a.compareTo(b);
            case ComparablePeriod a when other instanceof ComparablePeriod b -> a.compareTo(b);
            default -> null;
        };
    }
}

package org.chancery.engine.api.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.jspecify.annotations.Nullable;

/**
 * Normalises, compares, parses and formats case values; see {@code docs/reference/values.md}. A normalised value is
 * immutable, and is {@code null}, a {@code String}, {@code Boolean}, {@code BigDecimal}, {@code LocalDate},
 * {@code LocalTime}, {@code OffsetTime}, {@code LocalDateTime}, {@code OffsetDateTime}, {@code Duration},
 * {@code Period}, {@code List} or {@code Map}. Errors are {@link InvalidInput} and never quote the value.
 */
public final class CaseValues {

    /** The longest string, or encoded list or context, that a variable holds, in UTF-16 units. */
    public static final int MAX_LENGTH = 4_000;

    /** The precision of arithmetic (IEEE 754 decimal128), as in FEEL. */
    public static final int MAX_PRECISION = 34;

    private static final int MAX_INTEGER_DIGITS = 100;
    private static final int MAX_SCALE = 400;
    private static final int MAX_DEPTH = 20;

    private CaseValues() {}

    /** Converts a Java object to the one representation of its value. Numbers are rounded to 34 digits. */
    public static @Nullable Object normalize(@Nullable Object value) {
        return normalize(value, 0);
    }

    private static @Nullable Object normalize(@Nullable Object value, int depth) {
        if (depth > MAX_DEPTH) {
            throw tooLarge();
        }
        return switch (value) {
            case null -> null;
            case Number number -> toDecimal(number);
            case Date date -> Instant.ofEpochMilli(date.getTime()).atOffset(ZoneOffset.UTC);
            case Instant instant -> instant.atOffset(ZoneOffset.UTC);
            case ZonedDateTime time -> time.toOffsetDateTime();
            case Period period when period.getDays() != 0 -> throw invalid();
            case Period period -> period.normalized();
            case Collection<?> list ->
                list.stream().map(item -> normalize(item, depth + 1)).toList();
            case Map<?, ?> context -> {
                Map<String, @Nullable Object> entries = new TreeMap<>();
                context.forEach((key, entry) -> entries.put(toText(key), normalize(entry, depth + 1)));
                yield Collections.unmodifiableMap(entries);
            }
            default -> ValueKind.of(value).map(kind -> value).orElseThrow(CaseValues::invalid);
        };
    }

    private static BigDecimal toDecimal(Number number) {
        BigDecimal exact;
        try {
            exact = new BigDecimal(number.toString(), MathContext.DECIMAL128).stripTrailingZeros();
        } catch (NumberFormatException | ArithmeticException notFinite) {
            throw invalid();
        }
        if (exact.scale() > MAX_SCALE || (long) exact.precision() - exact.scale() > MAX_INTEGER_DIGITS) {
            throw tooLarge();
        }
        return exact.scale() < 0 ? exact.setScale(0) : exact;
    }

    /** Returns what a variable holds once it is set to the value: an instant has milliseconds and the zone's offset. */
    public static @Nullable Object asVariable(@Nullable Object value, ZoneId zone) {
        Object normal = normalize(value);
        return normal instanceof OffsetDateTime time
                ? time.truncatedTo(ChronoUnit.MILLIS).atZoneSameInstant(zone).toOffsetDateTime()
                : normal;
    }

    /** Returns whether variables that are set to the two values are equal. Values of different kinds never are. */
    public static boolean areEqual(@Nullable Object left, @Nullable Object right) {
        return Objects.equals(asVariable(left, ZoneOffset.UTC), asVariable(right, ZoneOffset.UTC));
    }

    /** Formats a value without its type: ISO 8601 for times, plain JSON for lists and contexts, "" for null. */
    public static String toText(@Nullable Object value) {
        return switch (normalize(value)) {
            case null -> "";
            case BigDecimal number -> number.toPlainString();
            case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
            case OffsetTime time -> DateTimeFormatter.ISO_OFFSET_TIME.format(time);
            case LocalDateTime time -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
            case OffsetDateTime time -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
            case Duration duration -> formatDuration(duration);
            case Period period ->
                period.isZero() ? "P0M" : period.isNegative() ? "-" + period.negated() : period.toString();
            case List<?> list -> CaseValueCodec.writePlain(value);
            case Map<?, ?> context -> CaseValueCodec.writePlain(value);
            default -> String.valueOf(value);
        };
    }

    /** Java would write three days as 72 hours. */
    private static String formatDuration(Duration duration) {
        if (duration.isNegative()) {
            return "-" + formatDuration(duration.negated());
        }
        Duration time = duration.minusDays(duration.toDays());
        return duration.toDays() == 0
                ? time.toString()
                : "P" + duration.toDays() + "D"
                        + (time.isZero() ? "" : time.toString().substring(1));
    }

    /** Parses the result of {@link #toText}. A number with more than 34 digits is refused, not rounded. */
    public static @Nullable Object parse(ValueKind kind, String text) {
        try {
            return normalize(
                    switch (kind) {
                        case NULL -> null;
                        case STRING -> text;
                        case BOOLEAN -> Boolean.valueOf(text);
                        case NUMBER -> parseNumber(text);
                        case DATE -> LocalDate.parse(text);
                        case TIME -> DateTimeFormatter.ISO_TIME.parseBest(text, OffsetTime::from, LocalTime::from);
                        case DATE_TIME ->
                            DateTimeFormatter.ISO_DATE_TIME.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
                        case DURATION ->
                            text.contains("D") || text.contains("T") ? Duration.parse(text) : Period.parse(text);
                        case LIST, CONTEXT -> CaseValueCodec.read(text);
                    });
        } catch (DateTimeException | NumberFormatException | ArithmeticException malformed) {
            throw invalid();
        }
    }

    private static BigDecimal parseNumber(String text) {
        if (text.length() > MAX_INTEGER_DIGITS + MAX_SCALE
                || new BigDecimal(text).stripTrailingZeros().precision() > MAX_PRECISION) {
            throw tooLarge();
        }
        return new BigDecimal(text);
    }

    public static InvalidInput invalid() {
        return new InvalidInput("", "value.invalid", Map.of());
    }

    public static InvalidInput tooLarge() {
        return new InvalidInput(
                "", "value.too-large", Map.of("max", MAX_LENGTH, "digits", MAX_PRECISION, "depth", MAX_DEPTH));
    }
}

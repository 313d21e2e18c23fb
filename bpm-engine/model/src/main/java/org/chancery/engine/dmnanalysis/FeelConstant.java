package org.chancery.engine.dmnanalysis;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * A FEEL constant. Only values of the same kind are comparable.
 *
 * @param number the numeric value: 0 or 1 for booleans, days or seconds since the epoch for dates and times, zero for
 *     strings
 * @param text empty unless it is a string
 */
record FeelConstant(Kind kind, BigDecimal number, String text) implements Comparable<FeelConstant> {

    enum Kind {
        NUMBER,
        STRING,
        BOOLEAN,
        DATE,
        /** Date and time without a zone. */
        MOMENT
    }

    FeelConstant {
        number = number.stripTrailingZeros();
    }

    static FeelConstant of(Kind kind, BigDecimal number) {
        return new FeelConstant(kind, number, "");
    }

    static FeelConstant of(String text) {
        return new FeelConstant(Kind.STRING, BigDecimal.ZERO, text);
    }

    static FeelConstant of(boolean value) {
        return of(Kind.BOOLEAN, value ? BigDecimal.ONE : BigDecimal.ZERO);
    }

    static FeelConstant of(LocalDate day) {
        return of(Kind.DATE, BigDecimal.valueOf(day.toEpochDay()));
    }

    static FeelConstant of(LocalDateTime dateTime) {
        BigDecimal seconds = BigDecimal.valueOf(dateTime.toEpochSecond(ZoneOffset.UTC));
        return of(Kind.MOMENT, seconds.add(BigDecimal.valueOf(dateTime.getNano(), 9)));
    }

    boolean isInteger() {
        return number.scale() <= 0;
    }

    @Override
    public int compareTo(FeelConstant other) {
        return kind == Kind.STRING ? text.compareTo(other.text) : number.compareTo(other.number);
    }

    /** Returns the value in FEEL syntax. */
    @Override
    public String toString() {
        return switch (kind) {
            case NUMBER -> number.toPlainString();
            case STRING -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            case BOOLEAN -> String.valueOf(number.signum() != 0);
            case DATE -> "date(\"" + LocalDate.ofEpochDay(number.longValue()) + "\")";
            case MOMENT -> "date and time(\"" + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(toDateTime()) + "\")";
        };
    }

    private LocalDateTime toDateTime() {
        BigDecimal seconds = number.setScale(0, RoundingMode.FLOOR);
        int nanos = number.subtract(seconds).movePointRight(9).intValue();
        return LocalDateTime.ofEpochSecond(seconds.longValue(), nanos, ZoneOffset.UTC);
    }
}

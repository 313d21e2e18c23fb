package org.chancery.engine.table;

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
record Value(Kind kind, BigDecimal number, String text) implements Comparable<Value> {

    enum Kind {
        NUMBER,
        STRING,
        BOOLEAN,
        DATE,
        /** Date and time without a zone. */
        MOMENT
    }

    Value {
        number = number.stripTrailingZeros();
    }

    static Value of(Kind kind, BigDecimal number) {
        return new Value(kind, number, "");
    }

    static Value of(String text) {
        return new Value(Kind.STRING, BigDecimal.ZERO, text);
    }

    static Value of(boolean truth) {
        return of(Kind.BOOLEAN, truth ? BigDecimal.ONE : BigDecimal.ZERO);
    }

    static Value of(LocalDate day) {
        return of(Kind.DATE, BigDecimal.valueOf(day.toEpochDay()));
    }

    static Value of(LocalDateTime moment) {
        BigDecimal seconds = BigDecimal.valueOf(moment.toEpochSecond(ZoneOffset.UTC));
        return of(Kind.MOMENT, seconds.add(BigDecimal.valueOf(moment.getNano(), 9)));
    }

    boolean isWhole() {
        return number.scale() <= 0;
    }

    @Override
    public int compareTo(Value other) {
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
            case MOMENT -> "date and time(\"" + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(moment()) + "\")";
        };
    }

    private LocalDateTime moment() {
        BigDecimal seconds = number.setScale(0, RoundingMode.FLOOR);
        int nanos = number.subtract(seconds).movePointRight(9).intValue();
        return LocalDateTime.ofEpochSecond(seconds.longValue(), nanos, ZoneOffset.UTC);
    }
}

package org.chancery.engine.random;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The types of case values, each with boundary values and with expressions in which {@code X} is a variable. */
enum RandomValueType {
    STRING(
            "textfield",
            List.of("a", "县 \"<&>\\ 😀", "${x}", "2027-01-31", "null", "x".repeat(200)),
            List.of("${X == 'a'}", "${empty X}", "X = \"a\"", "X != null and string length(X) > 3"),
            List.of("${X}-1", "X + \"!\"", "\"文\"")),
    BOOLEAN("checkbox", List.of(true, false), List.of("${X}", "${!X}", "X = true"), List.of("${!X}", "X != true")),
    NUMBER(
            "number",
            Stream.of("0", "-0.0", "10.10", "-7", "2147483648", "9007199254740993", "12345678901234567.89", "1e-20")
                    .map(BigDecimal::new)
                    .toList(),
            List.of("${X > 10}", "${X + 0.2 == 10.3}", "X <= 0", "X in [0..11]"),
            List.of("${X * 3 / 100}", "${-X}", "X + 20.20", "X / 3", "if X = null then 0 else decimal(X, 1)")),
    DATE(
            "date",
            List.of("2028-02-29", "1900-01-01", "2026-12-31", "9000-12-31"),
            List.of("${X < '2027-01-01'}", "X > date(\"2027-01-01\")"),
            List.of("X + duration(\"P1Y\")", "date(\"2027-01-31\")")),
    TIME(
            "time",
            List.of("00:00", "09:30", "23:59"),
            List.of("X < time(\"12:00:00\")"),
            List.of("X + duration(\"PT90M\")")),
    DATE_TIME(
            "datetime",
            List.of("2027-01-01T03:00", "2027-01-01T03:00+08:00", "1969-12-31T23:59Z"),
            List.of("${X > '2027-01-01T00:00:00Z'}", "X > date and time(\"2027-01-01T00:00:00\")"),
            List.of("X + duration(\"P1D\")")),
    LIST(
            "checklist",
            List.of(List.of("a"), List.of("a", "b")),
            List.of("${empty X}", "X != null and count(X) > 1"),
            List.of("[1.10, \"a\", null]", "[]", "[{n: 1}, date(\"2027-01-31\")]")),
    DURATION("", List.of(), List.of("X > duration(\"PT1H\")"), List.of("duration(\"P3D\")", "duration(\"-PT1S\")")),
    PERIOD("", List.of(), List.of("X > duration(\"P1Y\")"), List.of("duration(\"P14M\")")),
    CONTEXT(
            "",
            List.of(Map.of("fee", 10), Map.of("fee", 0.1, "$date", List.of(true))),
            List.of("X.fee > 5", "${empty X}"),
            List.of("{fee: 10.10, on: [date(\"2028-02-29\")]}"));

    /** The form component, or the subtype of a date component; empty if no form field has this type. */
    final String component;

    final List<?> samples;
    final List<String> conditions;
    /** Expressions whose result has this type. */
    final List<String> mappings;

    RandomValueType(String component, List<?> samples, List<String> conditions, List<String> mappings) {
        this.component = component;
        this.samples = samples;
        this.conditions = conditions;
        this.mappings = mappings;
    }

    boolean isTemporal() {
        return this == DATE || this == TIME || this == DATE_TIME;
    }
}

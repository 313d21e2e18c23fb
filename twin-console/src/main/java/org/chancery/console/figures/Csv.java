package org.chancery.console.figures;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds RFC 4180 CSV in UTF-8, with a byte order mark for spreadsheets. */
public final class Csv {

    /** Matches the start of a spreadsheet formula, including after whitespace and in full-width characters. */
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{C}]*[=+\\-@＝＋－＠]");

    /** In locales that separate by semicolon, spreadsheets start a new cell after each one, even inside quotes. */
    private static final Pattern FORMULA_WITHIN = Pattern.compile("(?<=[;\\t\\r\\n])(?=[\\p{Z}\"]*[=+\\-@＝＋－＠])");

    private final StringBuilder text = new StringBuilder("\uFEFF");

    /** @param cells numbers are written as is, an empty {@link Optional} as an empty cell, and anything else as text */
    public Csv row(Object... cells) {
        text.append(Stream.of(cells).map(Csv::cell).collect(Collectors.joining(",", "", "\r\n")));
        return this;
    }

    public byte[] bytes() {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String cell(Object value) {
        return switch (value) {
            case Optional<?> maybe -> maybe.map(Csv::cell).orElse("");
            case Number number -> number.toString();
            default -> '"' + harmless(value.toString()).replace("\"", "\"\"") + '"';
        };
    }

    private static String harmless(String text) {
        String within = FORMULA_WITHIN.matcher(text).replaceAll("'");
        return FORMULA.matcher(text).lookingAt() ? "'" + within : within;
    }
}

package org.chancery.console.shell;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds RFC 4180 CSV in UTF-8, with a byte order mark for spreadsheets. */
public final class CsvBuilder {

    /** Matches the start of a spreadsheet formula, including after whitespace and in full-width characters. */
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{C}]*[=+\\-@＝＋－＠]");

    /** In locales that separate by semicolon, spreadsheets start a new cell after each one, even inside quotes. */
    private static final Pattern EMBEDDED_FORMULA = Pattern.compile("(?<=[;\\t\\r\\n])(?=[\\p{Z}\"]*[=+\\-@＝＋－＠])");

    private final StringBuilder text = new StringBuilder("\uFEFF");

    /** @param cells numbers are written as is, an empty {@link Optional} as an empty cell, and anything else as text */
    public CsvBuilder row(Object... cells) {
        text.append(formatRow(cells));
        return this;
    }

    /** Returns one {@link #row} with its line break, for a file that is streamed. */
    public static String formatRow(Object... cells) {
        return Stream.of(cells).map(CsvBuilder::formatCell).collect(Collectors.joining(",", "", "\r\n"));
    }

    public byte[] toBytes() {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String formatCell(Object value) {
        return switch (value) {
            case Optional<?> maybe -> maybe.map(CsvBuilder::formatCell).orElse("");
            case Number number -> number.toString();
            default -> '"' + escapeFormulas(value.toString()).replace("\"", "\"\"") + '"';
        };
    }

    private static String escapeFormulas(String text) {
        String escaped = EMBEDDED_FORMULA.matcher(text).replaceAll("'");
        return FORMULA.matcher(text).lookingAt() ? "'" + escaped : escaped;
    }
}

package org.chancery.console.figures;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table as RFC 4180 writes it, in UTF-8 with the mark by which spreadsheets know that. */
public final class Csv {

    /** What a spreadsheet would run, also behind blanks and in the wide signs of Chinese keyboards. */
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{C}]*[=+\\-@＝＋－＠]");

    /** Where lists are separated by semicolons, a spreadsheet begins a cell behind each, within our quotes too. */
    private static final Pattern FORMULA_WITHIN = Pattern.compile("(?<=[;\\t\\r\\n])(?=[\\p{Z}\"]*[=+\\-@＝＋－＠])");

    private final StringBuilder text = new StringBuilder("\uFEFF");

    /** @param cells numbers as they are, an empty {@link Optional} as nothing, all else as text */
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

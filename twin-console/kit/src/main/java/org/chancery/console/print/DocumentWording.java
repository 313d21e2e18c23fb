package org.chancery.console.print;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.printing.PrintValue;

/**
 * Words the values of documents in Chinese and English.
 *
 * @param pack returns the texts of the document's service in a language
 */
public record DocumentWording(MessageBundles messages, Function<Locale, Map<String, String>> pack) {

    private static final int MAX_LINES = 40;

    /** Returns one of the console's texts. Each parameter is used in the text's language. */
    public PrintValue message(String key, PrintValue... parameters) {
        return inBoth(locale -> messages.getTranslation(
                key,
                locale,
                Stream.of(parameters).map(value -> in(locale, value)).toArray()));
    }

    /** Returns one of the pack's texts. */
    public PrintValue text(String key, PrintValue fallback) {
        return inBoth(locale -> pack.apply(locale).getOrDefault(key, in(locale, fallback)));
    }

    public PrintValue title(String type) {
        return text(
                "document." + type + ".title",
                inBoth(locale ->
                        messages.find("document." + type + ".title", locale).orElse(type)));
    }

    /** Returns a department's name, without the note in brackets that tells staff its role. */
    public PrintValue department(String code) {
        return inBoth(
                locale -> messages.find("org." + code, locale).orElse(code).replaceFirst("\\s*[(（].*", ""));
    }

    /** Returns a field's value with its label. */
    public PrintValue field(String key, String label, Optional<Object> value) {
        return labelled(
                value.map(present -> value(key, present)).orElseGet(() -> message("print.erased")),
                text("field." + key, PrintValue.of(label)));
    }

    static PrintValue labelled(PrintValue value, PrintValue label) {
        return value.withLabel(label.chinese(), label.english());
    }

    private PrintValue value(String key, Object value) {
        return switch (value) {
            case LocalDate date -> PrintValue.of(date);
            case List<?> items -> {
                List<PrintValue> values = items.stream()
                        .filter(Objects::nonNull)
                        .map(item -> value(key, item))
                        .toList();
                boolean hasColumns = items.stream().anyMatch(Map.class::isInstance);
                yield join(values, hasColumns ? PrintValue.of("\n") : message("list.and"))
                        .withRows(values.stream()
                                .map(item -> hasColumns ? item.rows().getFirst() : Map.of("value", item))
                                .toList());
            }
            case Map<?, ?> row -> {
                Map<String, PrintValue> cells = new LinkedHashMap<>();
                row.forEach((column, cell) -> cells.put(
                        column.toString(),
                        field(column.toString(), column.toString(), Optional.of(cell == null ? "" : cell))));
                yield join(
                                cells.values().stream()
                                        .map(cell -> message(
                                                "list.member", PrintValue.of(cell.label(), cell.labelEn()), cell))
                                        .toList(),
                                message("list.and"))
                        .withRows(List.of(cells));
            }
            default ->
                inBoth(locale -> new FieldValueFormatter(
                                pack.apply(locale), text -> messages.getTranslation(text, locale))
                        .format(key, limitLines(CaseValues.toText(value))));
        };
    }

    /** A text of many short lines would exceed the limit on pages, and could never be printed. */
    private static String limitLines(String text) {
        return text.lines().count() > MAX_LINES ? text.replaceAll("\\R+", " ") : text;
    }

    static PrintValue join(List<PrintValue> values, PrintValue separator) {
        return inBoth(locale ->
                values.stream().map(value -> in(locale, value)).collect(Collectors.joining(in(locale, separator))));
    }

    public static PrintValue inBoth(Function<Locale, String> text) {
        return PrintValue.of(text.apply(MessageBundles.CHINESE), text.apply(MessageBundles.ENGLISH));
    }

    public static String in(Locale locale, PrintValue value) {
        return locale.getLanguage().equals("en") ? value.english() : value.chinese();
    }
}

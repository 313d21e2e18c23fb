package org.chancery.engine.spi.scenario;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.spi.form.FormField;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Parses and formats the values below a sentence.
 *
 * <pre>
 * registrarDecision = grant
 * scope += software                        adds to a list of choices
 * shareholders + name: 李明; share: 40      adds a row to a list of rows
 * note := "two\nlines"                     exactly this JSON
 * </pre>
 */
public final class ScenarioValueCodec {

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Pattern LINE = Pattern.compile("(\\S+) +(=|\\+=|\\+|:=)(?: +(.*))?", Pattern.DOTALL);
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\uFEFF]");

    /** Keywords that remove a default value. */
    private static final Set<String> NOTHING = Set.of("nothing", "不填");

    /** A value that is exempt from type inference; may be {@code null}. */
    private record JsonLiteral(@Nullable Object value) {}

    private ScenarioValueCodec() {}

    public static void parseInto(Map<String, Object> values, String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new ScenarioStepException("scenario.value");
        }
        String key = parts.group(1);
        String text = Objects.requireNonNullElse(parts.group(3), "").strip();
        switch (parts.group(2)) {
            case "=" -> values.put(key, text);
            case "+=" -> list(values, key).add(text);
            case "+" -> list(values, key).add(parseRow(text));
            default -> values.put(key, parseJson(text));
        }
    }

    @SuppressWarnings("unchecked")
    private static List<Object> list(Map<String, Object> values, String key) {
        if (values.computeIfAbsent(key, first -> new ArrayList<>()) instanceof List<?> list) {
            return (List<Object>) list;
        }
        throw new ScenarioStepException("scenario.value");
    }

    private static Map<String, Object> parseRow(String text) {
        Map<String, Object> row = new LinkedHashMap<>();
        for (String cell : text.split(";")) {
            String[] named = cell.split(":", 2);
            if (named.length < 2) {
                throw new ScenarioStepException("scenario.value");
            }
            row.put(named[0].strip(), named[1].strip());
        }
        return row;
    }

    private static JsonLiteral parseJson(String json) {
        try {
            return new JsonLiteral(JSON.readValue(json, Object.class));
        } catch (JacksonException e) {
            throw new ScenarioStepException("scenario.value");
        }
    }

    /** Returns the defaults with the overrides applied. */
    public static Map<String, Object> override(Map<String, Object> defaults, Map<String, Object> overrides) {
        Map<String, Object> values = new LinkedHashMap<>(defaults);
        values.putAll(overrides);
        values.values().removeIf(NOTHING::contains);
        return values;
    }

    /** Converts values to a form submission. Only booleans need conversion; the engine accepts the rest as text. */
    public static Map<String, Object> toFormValues(List<FormField> fields, Map<?, ?> values) {
        Map<String, Object> sent = new LinkedHashMap<>();
        values.forEach((key, value) ->
                sent.put(key.toString(), value instanceof JsonLiteral literal ? literal.value() : value));
        for (FormField field : fields) {
            Object value = values.get(field.key());
            if (field.kind() == FormField.Kind.BOOLEAN && inferType(value) instanceof Boolean ticked) {
                sent.put(field.key(), ticked);
            } else if (field.kind() == FormField.Kind.NUMBER && inferType(value) instanceof Number) {
                // As the browser sends it, so that a hide condition can compare it.
                sent.put(field.key(), value instanceof String text ? new BigDecimal(text) : inferType(value));
            } else if (field.kind() == FormField.Kind.LIST && value instanceof List<?> rows) {
                sent.put(
                        field.key(),
                        rows.stream()
                                .map(row -> row instanceof Map<?, ?> cells ? toFormValues(field.items(), cells) : row)
                                .toList());
            }
        }
        return sent;
    }

    /** Converts values without a form, inferring numbers and booleans from the text. */
    public static Map<String, Object> toVariables(Map<String, Object> values) {
        Map<String, Object> variables = new LinkedHashMap<>(values);
        variables.replaceAll((key, value) -> inferType(value));
        return variables;
    }

    private static @Nullable Object inferType(@Nullable Object value) {
        return switch (value) {
            case JsonLiteral literal -> literal.value();
            case String text when text.matches("true|false") -> Boolean.valueOf(text);
            case String text when text.matches("-?(0|[1-9]\\d{0,14})") -> Long.valueOf(text);
            case String text when text.matches("-?(0|[1-9]\\d{0,14})\\.\\d{1,15}") -> Double.valueOf(text);
            case null, default -> value;
        };
    }

    /** Returns the lines that reproduce this value. */
    public static Stream<String> toLines(String key, Object value) {
        if (isPlain(value) && !NOTHING.contains(value)) {
            return Stream.of(key + " = " + value);
        }
        List<?> list = value instanceof List<?> entries ? entries : List.of();
        if (!list.isEmpty() && list.stream().allMatch(entry -> entry instanceof String && isPlain(entry))) {
            return list.stream().map(entry -> key + " += " + entry);
        }
        if (!list.isEmpty() && list.stream().allMatch(entry -> !formatRow(entry).isEmpty())) {
            return list.stream().map(entry -> key + " + " + formatRow(entry));
        }
        return Stream.of(key + " := " + JSON.valueToTree(value));
    }

    /** Returns an empty string if the entry cannot be written in row syntax. */
    private static String formatRow(Object entry) {
        List<String> cells = new ArrayList<>();
        for (Map.Entry<?, ?> cell : (entry instanceof Map<?, ?> row ? row : Map.of()).entrySet()) {
            if (isEmpty(cell.getValue())) {
                continue;
            }
            if (!isPlain(cell.getValue())
                    || cell.getValue().toString().contains(";")
                    || !cell.getKey().toString().matches("[\\p{L}\\p{N}_.-]+")) {
                return "";
            }
            cells.add(cell.getKey() + ": " + cell.getValue());
        }
        return String.join("; ", cells);
    }

    public static boolean isEmpty(Object value) {
        return value == null || value.equals("") || value.equals(List.of());
    }

    private static boolean isPlain(Object value) {
        return value instanceof Number
                || value instanceof Boolean
                || value instanceof String text
                        && !text.isEmpty()
                        && text.equals(text.strip())
                        && !UNSAFE.matcher(text).find();
    }
}

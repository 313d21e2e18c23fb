package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Formats case field values: options by their label, multiple values inline, and list entries one per line.
 *
 * @param texts the model's texts, {@code option.<key>.<value>} and {@code field.<key>}
 * @param words looks up console messages by key
 */
public record FieldValues(Map<String, String> texts, Function<String, String> words) {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    /** Matches monetary amounts by their two decimals; numbers without decimals are often identifiers. */
    private static final Pattern AMOUNT = Pattern.compile("-?\\d{4,15}\\.\\d{2}");

    private static final Pattern THREES = Pattern.compile("(?<=\\d)(?=(\\d{3})+$)");

    Div shown(String field, String value) {
        Div shown = new Div();
        if (value.startsWith("[") && value.endsWith("]")) {
            try {
                list(shown, field, JSON.readTree(value));
                return shown;
            } catch (JacksonException notJson) {
                shown.removeAll(); // plain text in brackets
            }
        }
        shown.add(new Span(said(field, value)));
        return shown;
    }

    private void list(Div shown, String field, JsonNode values) {
        if (StreamSupport.stream(values.spliterator(), false).noneMatch(JsonNode::isObject)) {
            shown.add(new Span(StreamSupport.stream(values.spliterator(), false)
                    .map(value -> said(field, value.asString()))
                    .collect(Collectors.joining(words.apply("list.and")))));
            return;
        }
        for (JsonNode entry : values) {
            Div line = new Div();
            line.addClassName("entry-fields");
            entry.properties()
                    .forEach(member -> line.add(new Span(words.apply("list.member")
                            .replace("{0}", texts.getOrDefault("field." + member.getKey(), member.getKey()))
                            .replace(
                                    "{1}",
                                    said(member.getKey(), member.getValue().asString())))));
            shown.add(line);
        }
    }

    /** Formats a single, non-list value. */
    public String said(String field, String value) {
        String label = texts.get("option." + field + "." + value);
        if (label != null) {
            return label;
        }
        if (value.equals("true") || value.equals("false")) {
            return words.apply("value." + value);
        }
        return AMOUNT.matcher(value).matches() ? grouped(value) : value;
    }

    /** Inserts thousands separators, which are the same in both console languages. */
    private static String grouped(String amount) {
        int point = amount.indexOf('.');
        String whole = point < 0 ? amount : amount.substring(0, point);
        return THREES.matcher(whole).replaceAll(",") + amount.substring(whole.length());
    }
}

package org.chancery.console.form;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.chancery.console.shell.Widgets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Formats case field values: options by their label, multiple values inline, and list entries one per line.
 *
 * @param texts the model's texts, {@code option.<key>.<value>} and {@code field.<key>}
 * @param messages looks up console messages by key
 */
public record FieldValueFormatter(Map<String, String> texts, Function<String, String> messages) {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();
    /** Matches monetary amounts by their two decimals; numbers without decimals are often identifiers. */
    private static final Pattern AMOUNT = Pattern.compile("-?\\d{4,15}\\.\\d{2}");

    private static final Pattern THOUSANDS = Pattern.compile("(?<=\\d)(?=(\\d{3})+$)");

    /** Renders any value; a list is given as JSON. */
    public Div render(String field, String value) {
        Div container = new Div();
        if (value.startsWith("[") && value.endsWith("]")) {
            try {
                renderList(container, field, JSON.readTree(value));
                return container;
            } catch (JacksonException notJson) {
                container.removeAll(); // plain text in brackets
            }
        }
        container.add(new Span(format(field, value)));
        return container;
    }

    private void renderList(Div container, String field, JsonNode values) {
        if (StreamSupport.stream(values.spliterator(), false).noneMatch(JsonNode::isObject)) {
            container.add(new Span(StreamSupport.stream(values.spliterator(), false)
                    .map(value -> format(field, value.asString()))
                    .collect(Collectors.joining(messages.apply("list.and")))));
            return;
        }
        for (JsonNode entry : values) {
            Div line = Widgets.box("entry-fields");
            entry.properties()
                    .forEach(member -> line.add(new Span(messages.apply("list.member")
                            .replace("{0}", texts.getOrDefault("field." + member.getKey(), member.getKey()))
                            .replace(
                                    "{1}",
                                    format(member.getKey(), member.getValue().asString())))));
            container.add(line);
        }
    }

    /** Formats a single, non-list value. */
    public String format(String field, String value) {
        String label = texts.get("option." + field + "." + value);
        if (label != null) {
            return label;
        }
        if (value.equals("true") || value.equals("false")) {
            return messages.apply("value." + value);
        }
        return AMOUNT.matcher(value).matches() ? groupDigits(value) : value;
    }

    /** Formats the value of a number field. Four digits are left alone, because they may be a year. */
    public static String formatNumber(String value) {
        return value.matches("-?\\d{5,40}(\\.\\d+)?") ? groupDigits(value) : value;
    }

    /** Inserts thousands separators, which are the same in both console languages. */
    private static String groupDigits(String amount) {
        int point = amount.indexOf('.');
        String whole = point < 0 ? amount : amount.substring(0, point);
        return THOUSANDS.matcher(whole).replaceAll(",") + amount.substring(whole.length());
    }
}

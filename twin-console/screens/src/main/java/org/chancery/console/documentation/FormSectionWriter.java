package org.chancery.console.documentation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.form.FormSchemaLocalizer;
import org.jsoup.nodes.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a form-js schema into the documentation: its input fields, their rules and its read-only fields.
 *
 * @param schema the localised schema; empty if the file is not valid JSON
 */
record FormSectionWriter(String key, Optional<JsonNode> schema, ManualMessages messages) {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int MAX_FIELDS = 500;

    static FormSectionWriter parse(String file, String content, ManualMessages messages) {
        String name = file.substring(0, file.length() - ".form".length());
        try {
            JsonNode schema = FormSchemaLocalizer.localize(JSON.readTree(content), messages.serviceTexts());
            return new FormSectionWriter(text(schema, "id").orElse(name), Optional.of(schema), messages);
        } catch (JacksonException unreadable) {
            return new FormSectionWriter(name, Optional.empty(), messages);
        }
    }

    void write(Element chapter) {
        if (schema.isEmpty()) {
            chapter.appendElement("p").text(messages.message("form.unreadable"));
            return;
        }
        List<JsonNode> fields = new ArrayList<>();
        List<String> readOnly = new ArrayList<>();
        collect(schema.get(), "", fields, readOnly);
        DocumentationException.checkLimit(MAX_FIELDS, fields.size() + readOnly.size());
        if (!fields.isEmpty()) {
            PrintableTable table = new PrintableTable(
                    chapter,
                    Stream.of("field", "kind", "rules", "privacy")
                            .map(column -> messages.message("form." + column))
                            .toList(),
                    List.of(30, 12, 46, 12));
            fields.forEach(field -> writeRow(table, field, fields));
        }
        if (!readOnly.isEmpty()) {
            chapter.appendElement("p")
                    .addClass("soft")
                    .text(messages.message("form.shown", String.join(messages.message("semicolon"), readOnly)));
        }
    }

    /** @param prefix the label of the enclosing list, if any */
    private void collect(JsonNode container, String prefix, List<JsonNode> fields, List<String> readOnly) {
        for (JsonNode component : container.path("components")) {
            boolean repeats = text(component, "type").orElse("").equals("dynamiclist");
            if (!component.has("key") && !repeats) {
                collect(component, prefix, fields, readOnly);
            } else if (component.path("readonly").asBoolean(false)) {
                readOnly.add(label(component));
            } else {
                fields.add(component.asObject().put("label", prefix + label(component)));
                collect(component, ManualMessages.abbreviate(label(component)) + " › ", fields, readOnly);
            }
        }
    }

    private void writeRow(PrintableTable table, JsonNode field, List<JsonNode> all) {
        Element row = table.addRow();
        Element name = row.appendElement("td");
        name.appendElement("p").text(label(field));
        text(field, "description")
                .ifPresent(help -> name.appendElement("p").addClass("soft").text(help));
        String type = text(field, "type").orElse("");
        row.appendElement("td").text(messages.getOrDefault("documentation.field." + type, type));
        Element rules = row.appendElement("td");
        rules.appendElement("p").text(rules(field, all).collect(Collectors.joining(messages.message("semicolon"))));
        String options = field.path("values")
                .valueStream()
                .map(FormSectionWriter::label)
                .collect(Collectors.joining(messages.message("semicolon")));
        if (!options.isEmpty()) {
            rules.appendElement("p").text(messages.message("rule.options", options));
        }
        // as in the engine, unmarked fields are personal
        boolean isPublic = text(field.path("properties"), "privacy").orElse("").equals("public");
        row.appendElement("td").text(messages.message(isPublic ? "form.public" : "form.personal"));
    }

    private Stream<String> rules(JsonNode field, List<JsonNode> all) {
        List<String> rules = new ArrayList<>();
        JsonNode validate = field.path("validate");
        if (validate.path("required").asBoolean(false)) {
            rules.add(messages.message("rule.required"));
        }
        text(field.path("properties"), "requiredIf")
                .ifPresent(choice -> rules.add(messages.message("rule.requiredIf", formatChoice(choice, all))));
        for (String rule : List.of("min", "max", "minLength", "maxLength", "pattern", "validationType")) {
            text(validate, rule).ifPresent(bound -> rules.add(messages.message("rule." + rule, bound)));
        }
        text(field, "decimalDigits")
                .ifPresent(digits ->
                        rules.add(messages.message(digits.equals("0") ? "rule.whole" : "rule.decimals", digits)));
        text(field.path("properties"), "check")
                .ifPresent(check -> rules.add(
                        messages.message("rule.check", messages.getOrDefault("documentation.check." + check, check))));
        text(field.path("conditional"), "hide").ifPresent(test -> rules.add(messages.message("rule.hidden", test)));
        return rules.stream();
    }

    /** @param choice {@code KEY=OPTION} */
    private String formatChoice(String choice, List<JsonNode> all) {
        String[] sides = choice.split("=", 2);
        Optional<JsonNode> field = all.stream()
                .filter(one -> text(one, "key").orElse("").equals(sides[0]))
                .findFirst();
        return field.stream()
                .flatMap(one -> one.path("values").valueStream())
                .filter(option -> text(option, "value").orElse("").equals(sides[sides.length - 1]))
                .map(option -> messages.message(
                        "pair",
                        ManualMessages.abbreviate(label(field.get())),
                        ManualMessages.abbreviate(label(option))))
                .findFirst()
                .orElse(choice);
    }

    private static String label(JsonNode node) {
        return Stream.of("label", "dateLabel", "key", "path", "value")
                .flatMap(member -> text(node, member).stream())
                .findFirst()
                .orElse("");
    }

    private static Optional<String> text(JsonNode node, String member) {
        return Optional.of(node.path(member))
                .filter(value -> value.isValueNode() && !value.isNull())
                .map(JsonNode::asString)
                .filter(text -> !text.isBlank());
    }
}

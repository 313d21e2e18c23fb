package org.chancery.console.documentation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.form.FormTexts;
import org.jsoup.nodes.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a form-js schema into the documentation: its input fields, their rules and its read-only fields.
 *
 * @param schema the localised schema; empty if the file is not valid JSON
 */
record FormPrint(String key, Optional<JsonNode> schema, Words words) {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int MOST_FIELDS = 500;

    static FormPrint read(String file, String content, Words words) {
        String name = file.substring(0, file.length() - ".form".length());
        try {
            JsonNode schema = FormTexts.localised(JSON.readTree(content), words.own());
            return new FormPrint(text(schema, "id").orElse(name), Optional.of(schema), words);
        } catch (JacksonException unreadable) {
            return new FormPrint(name, Optional.empty(), words);
        }
    }

    void write(Element chapter) {
        if (schema.isEmpty()) {
            chapter.appendElement("p").text(words.say("form.unreadable"));
            return;
        }
        List<JsonNode> fields = new ArrayList<>();
        List<String> shown = new ArrayList<>();
        collect(schema.get(), "", fields, shown);
        Unprintable.ifMoreThan(MOST_FIELDS, fields.size() + shown.size());
        if (!fields.isEmpty()) {
            Table table = new Table(
                    chapter,
                    Stream.of("field", "kind", "rules", "privacy")
                            .map(column -> words.say("form." + column))
                            .toList(),
                    List.of(30, 12, 46, 12));
            fields.forEach(field -> row(table, field, fields));
        }
        if (!shown.isEmpty()) {
            chapter.appendElement("p")
                    .addClass("soft")
                    .text(words.say("form.shown", String.join(words.say("semicolon"), shown)));
        }
    }

    /** @param list the label of the enclosing list, if any */
    private void collect(JsonNode holder, String list, List<JsonNode> fields, List<String> shown) {
        for (JsonNode component : holder.path("components")) {
            boolean repeats = text(component, "type").orElse("").equals("dynamiclist");
            if (!component.has("key") && !repeats) {
                collect(component, list, fields, shown);
            } else if (component.path("readonly").asBoolean(false)) {
                shown.add(label(component));
            } else {
                fields.add(component.asObject().put("label", list + label(component)));
                collect(component, Words.brief(label(component)) + " › ", fields, shown);
            }
        }
    }

    private void row(Table table, JsonNode field, List<JsonNode> all) {
        Element row = table.row();
        Element name = row.appendElement("td");
        name.appendElement("p").text(label(field));
        text(field, "description")
                .ifPresent(help -> name.appendElement("p").addClass("soft").text(help));
        String type = text(field, "type").orElse("");
        row.appendElement("td").text(words.find("documentation.field." + type, type));
        Element rules = row.appendElement("td");
        rules.appendElement("p").text(rules(field, all).collect(Collectors.joining(words.say("semicolon"))));
        String options = field.path("values")
                .valueStream()
                .map(FormPrint::label)
                .collect(Collectors.joining(words.say("semicolon")));
        if (!options.isEmpty()) {
            rules.appendElement("p").text(words.say("rule.options", options));
        }
        // as in the engine, unmarked fields are personal
        boolean open = text(field.path("properties"), "privacy").orElse("").equals("public");
        row.appendElement("td").text(words.say(open ? "form.public" : "form.personal"));
    }

    private Stream<String> rules(JsonNode field, List<JsonNode> all) {
        List<String> rules = new ArrayList<>();
        JsonNode validate = field.path("validate");
        if (validate.path("required").asBoolean(false)) {
            rules.add(words.say("rule.required"));
        }
        text(field.path("properties"), "requiredIf")
                .ifPresent(choice -> rules.add(words.say("rule.requiredIf", chosen(choice, all))));
        for (String rule : List.of("min", "max", "minLength", "maxLength", "pattern", "validationType")) {
            text(validate, rule).ifPresent(bound -> rules.add(words.say("rule." + rule, bound)));
        }
        text(field, "decimalDigits")
                .ifPresent(digits -> rules.add(words.say(digits.equals("0") ? "rule.whole" : "rule.decimals", digits)));
        text(field.path("properties"), "check")
                .ifPresent(
                        check -> rules.add(words.say("rule.check", words.find("documentation.check." + check, check))));
        text(field.path("conditional"), "hide").ifPresent(test -> rules.add(words.say("rule.hidden", test)));
        return rules.stream();
    }

    /** @param choice {@code KEY=OPTION} */
    private String chosen(String choice, List<JsonNode> all) {
        String[] sides = choice.split("=", 2);
        Optional<JsonNode> field = all.stream()
                .filter(one -> text(one, "key").orElse("").equals(sides[0]))
                .findFirst();
        return field.stream()
                .flatMap(one -> one.path("values").valueStream())
                .filter(option -> text(option, "value").orElse("").equals(sides[sides.length - 1]))
                .map(option -> words.say("pair", Words.brief(label(field.get())), Words.brief(label(option))))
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

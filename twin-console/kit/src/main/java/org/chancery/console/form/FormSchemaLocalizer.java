package org.chancery.console.form;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies a model's texts to its form-js schema. */
public final class FormSchemaLocalizer {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Valid values by the name of a check or format. The numbers are the examples in GB 11643 and GB 32100. */
    private static final Map<String, String> EXAMPLES = Map.of(
            "citizen-id", "11010519491231002X",
            "credit-code", "91350100M000100Y43",
            "email", "name@example.com",
            "phone", "+8613800138000");

    private FormSchemaLocalizer() {}

    public static JsonNode localize(JsonNode schema, Map<String, String> texts) {
        JsonNode copy = schema.deepCopy();
        walk(copy, texts);
        return copy;
    }

    /** Adds a hint to each input for an identity number, after any that it has, about the documents that it takes. */
    static JsonNode addIdentityHint(JsonNode schema, String hint) {
        for (JsonNode field : schema.findParents("key")) {
            if (field.at("/properties/check").asString("").equals("citizen-id")
                    && !field.path("readonly").asBoolean(false)) {
                ((ObjectNode) field)
                        .put("description", (field.path("description").asString("") + " " + hint).strip());
            }
        }
        return schema;
    }

    /** Returns a field's label. A key such as {@code list[0].field} uses the inner field's label. */
    static String label(JsonNode schema, String key, Map<String, String> texts) {
        String fieldKey = key.replaceAll("^.+]\\.", "");
        return Optional.ofNullable(texts.get("field." + fieldKey))
                .or(() -> find(schema, fieldKey).map(node -> node.path("label").asString(fieldKey)))
                .orElse(fieldKey);
    }

    /** Returns a valid value of a field, for its error messages. */
    static Optional<String> example(JsonNode schema, String key) {
        return find(schema, key.replaceAll("^.+]\\.", "")).flatMap(FormSchemaLocalizer::example);
    }

    private static Optional<String> example(JsonNode field) {
        return Stream.of(
                        field.at("/properties/example").asString(""),
                        EXAMPLES.getOrDefault(field.at("/properties/check").asString(""), ""),
                        EXAMPLES.getOrDefault(
                                field.at("/validate/validationType").asString(""), ""))
                .filter(example -> !example.isEmpty())
                .findFirst();
    }

    /** Parses lists, which the engine stores as JSON text but form-js needs as arrays. */
    static Map<String, Object> parseLists(Map<String, Object> values) {
        Map<String, Object> parsed = new LinkedHashMap<>(values);
        parsed.replaceAll((key, value) -> {
            if (value instanceof String text && text.startsWith("[") && text.endsWith("]")) {
                try {
                    return JSON.readTree(text);
                } catch (JacksonException notJson) {
                    return value; // plain text in brackets
                }
            }
            return value;
        });
        return parsed;
    }

    private static void walk(JsonNode node, Map<String, String> texts) {
        for (JsonNode child : node.path("components")) {
            if (child instanceof ObjectNode component) {
                localizeComponent(component, texts);
                walk(component, texts);
            }
        }
    }

    private static void localizeComponent(ObjectNode component, Map<String, String> texts) {
        String key = component
                .path("key")
                .asString(component.path("path").asString(component.path("id").asString("")));
        putIfPresent(component, "label", texts.get("field." + key));
        if (component.has("dateLabel")) {
            putIfPresent(component, "dateLabel", texts.get("field." + key));
        }
        if (component.path("readonly").asBoolean(false) || isOwnEntryChoice(component)) {
            component.remove("description"); // nothing is typed here
        } else {
            putIfPresent(component, "description", texts.get("help." + key));
        }
        example(component)
                .ifPresent(example -> component.withObjectProperty("properties").put("example", example));
        putIfPresent(component, "text", texts.get("text." + component.path("id").asString("")));
        if (component.at("/properties/lookup").isString()
                && component.path("type").asString("").equals("select")) {
            addOptions(component, "option." + key + ".", texts);
        }
        for (JsonNode option : component.path("values")) {
            if (option instanceof ObjectNode choice) {
                putIfPresent(
                        choice,
                        "label",
                        texts.get("option." + key + "." + choice.path("value").asString("")));
            }
        }
    }

    /** Offers the entries of a lookup. Where they are unknown, as in a sandbox, the user types the key. */
    private static void addOptions(ObjectNode choice, String prefix, Map<String, String> texts) {
        ArrayNode options = choice.putArray("values");
        texts.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .sorted()
                .forEach(key -> options.addObject().put("value", key.substring(prefix.length())));
        if (options.isEmpty()) {
            choice.put("type", "textfield").remove("values");
        } else {
            choice.withObjectProperty("properties").remove("lookup");
        }
    }

    private static void putIfPresent(ObjectNode node, String name, String text) {
        if (text != null) {
            node.put(name, text);
        }
    }

    private static Optional<JsonNode> find(JsonNode node, String key) {
        for (JsonNode child : node.path("components")) {
            if (child.path("key").asString("").equals(key)) {
                return Optional.of(child);
            }
            Optional<JsonNode> nested = find(child, key);
            if (nested.isPresent()) {
                return nested;
            }
        }
        return Optional.empty();
    }

    private static boolean isOwnEntryChoice(JsonNode component) {
        return component.at("/properties/ownEntries").asBoolean(false);
    }
}

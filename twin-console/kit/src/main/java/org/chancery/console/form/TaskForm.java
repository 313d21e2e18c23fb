package org.chancery.console.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A task's form, split into what the user enters and what they only read.
 *
 * @param inputSchema the form-js schema without its read-only fields
 * @param values the form's values, with blanks for read-only fields, which conditions may still read
 * @param readOnlyKeys the keys of the removed fields, in form order
 * @param inputKeys the keys of the remaining fields
 * @param texts the model's texts, completed by the labels in the schema
 */
public record TaskForm(
        String inputSchema,
        Map<String, Object> values,
        List<String> readOnlyKeys,
        Set<String> inputKeys,
        Map<String, String> texts) {

    public static TaskForm of(String schema, Map<String, Object> values, Map<String, String> texts) {
        JsonNode root = JsonMapper.shared().readTree(schema);
        TaskForm form =
                new TaskForm("", new HashMap<>(values), new ArrayList<>(), new HashSet<>(), new HashMap<>(texts));
        form.addLabels(root);
        Set<String> prefilled = root.findValues("prefill").stream()
                .flatMap(mappings -> Stream.of(mappings.asString("").split(",")))
                .map(mapping -> mapping.split("=", 2)[0].strip())
                .collect(Collectors.toSet());
        form.removeReadOnly(root, prefilled);
        return new TaskForm(root.toString(), form.values, form.readOnlyKeys, form.inputKeys, form.texts);
    }

    private void addLabels(JsonNode node) {
        for (JsonNode component : node.path("components")) {
            String key = key(component);
            texts.putIfAbsent(
                    "field." + key,
                    component.path("label").asString(component.path("dateLabel").asString(key)));
            for (JsonNode option : component.path("values")) {
                String value = option.path("value").asString("");
                texts.putIfAbsent(
                        "option." + key + "." + value, option.path("label").asString(value));
            }
            addLabels(component);
        }
    }

    /** @param prefilled fields that stay, because a lookup fills them while the user types */
    private void removeReadOnly(JsonNode node, Set<String> prefilled) {
        for (Iterator<JsonNode> components = node.path("components").iterator(); components.hasNext(); ) {
            JsonNode component = components.next();
            String type = component.path("type").asString("");
            String key = key(component);
            boolean readOnly = component.path("readonly").asBoolean(false)
                    || component.path("disabled").asBoolean(false);
            if (type.equals("group")) {
                removeReadOnly(component, prefilled);
                if (component.path("components").isEmpty()) {
                    components.remove();
                }
            } else if (readOnly && !key.isEmpty() && !prefilled.contains(key)) {
                components.remove();
                readOnlyKeys.add(key);
                blank(type).ifPresent(blank -> values.putIfAbsent(key, blank));
            } else {
                inputKeys.add(key);
            }
        }
    }

    /** Returns what form-js holds for an empty field, which the engine also assumes when it checks conditions. */
    private static Optional<Object> blank(String type) {
        return switch (type) {
            case "textfield", "textarea" -> Optional.of("");
            case "checkbox" -> Optional.of(false);
            case "checklist", "taglist", "dynamiclist" -> Optional.of(List.of());
            default -> Optional.empty();
        };
    }

    private static String key(JsonNode component) {
        return component.path("key").asString(component.path("path").asString(""));
    }
}

package org.chancery.console.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Restores lists whose last entry was removed. form-js submits only fields, so an empty list would be missing, which
 * the engine treats as unchanged. A conditionally hidden list counts as empty, like everything that form-js hides.
 */
final class EmptyListNormalizer {

    private EmptyListNormalizer() {}

    /** Returns the submitted values, with an empty list for each missing editable list. */
    static Map<String, Object> normalize(JsonNode schema, Map<String, Object> submitted) {
        Map<String, Object> values = new LinkedHashMap<>(submitted);
        addMissing(schema, values);
        return values;
    }

    private static void addMissing(JsonNode node, Map<String, Object> values) {
        for (JsonNode child : node.path("components")) {
            if (!"dynamiclist".equals(child.path("type").asString(""))) {
                addMissing(child, values);
            } else if (!child.path("readonly").asBoolean(false)
                    && !child.path("disabled").asBoolean(false)) {
                values.putIfAbsent(child.path("path").asString(""), List.of());
            }
        }
    }
}

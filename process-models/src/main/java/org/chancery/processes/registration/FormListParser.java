package org.chancery.processes.registration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads form lists: a list variable, or the JSON text of a personal field. */
final class FormListParser {

    private static final ObjectMapper JSON = new ObjectMapper();

    private FormListParser() {}

    /** Returns the items of a list of strings. */
    static List<String> items(Optional<?> list) {
        List<String> items = new ArrayList<>();
        read(list).forEach(item -> items.add(item.asText()));
        return items;
    }

    /** Returns one field of every row; an empty string where it is missing. */
    static List<String> column(Optional<?> rows, String field) {
        List<String> column = new ArrayList<>();
        read(rows).forEach(row -> column.add(row.path(field).asText("")));
        return column;
    }

    private static JsonNode read(Optional<?> list) {
        try {
            return list.orElse(null) instanceof String text ? JSON.readTree(text) : JSON.valueToTree(list.orElse(null));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid form list", e);
        }
    }
}

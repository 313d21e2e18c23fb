package org.chancery.processes.registration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses form lists, which the engine stores as JSON text. */
final class FormListParser {

    private static final ObjectMapper JSON = new ObjectMapper();

    private FormListParser() {}

    /** Returns the items of a list of strings. */
    static List<String> items(Optional<String> list) {
        List<String> items = new ArrayList<>();
        read(list).forEach(item -> items.add(item.asText()));
        return items;
    }

    /** Returns one field of every row; an empty string where it is missing. */
    static List<String> column(Optional<String> rows, String field) {
        List<String> column = new ArrayList<>();
        read(rows).forEach(row -> column.add(row.path(field).asText("")));
        return column;
    }

    private static JsonNode read(Optional<String> list) {
        try {
            return JSON.readTree(list.orElse("[]"));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid form list", e);
        }
    }
}

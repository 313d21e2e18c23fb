package org.chancery.engine.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.form.FormSchema;

/**
 * A parsed JSON request body.
 *
 * @param json the tree; a missing node if the body is empty
 */
record RestBody(JsonNode json) {

    /** Maximum size of a JSON body; forms are far smaller. */
    static final int MAX_BYTES = 512 * 1024;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> REFUSED_TYPES = Set.of("object", "file", "bytes", "serializable");

    /** Thrown for a rejected body, with an HTTP status. The message is a message code. */
    static final class Unreadable extends Exception {
        private final int status;

        private Unreadable(int status, String code) {
            super(code);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    static Unreadable unreadable(int status, String code) {
        return new Unreadable(status, code);
    }

    static RestBody read(HttpServletRequest request) throws IOException, Unreadable {
        byte[] bytes = request.getInputStream().readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new Unreadable(413, "rest.too-large");
        }
        try {
            return new RestBody(JSON.readTree(bytes));
        } catch (JsonProcessingException e) {
            throw new Unreadable(400, "rest.not-json");
        }
    }

    /** Returns whether any typed value is a Java object, a file or bytes. */
    boolean holdsJavaObjects() {
        return holdsJavaObjects(json);
    }

    /** Returns whether the body sets a variable that only the submission of a case may set. */
    boolean setsReserved() {
        return setsReserved(json);
    }

    /** Checks all variable members ({@code processVariablesLocal}, …) at any depth. */
    private static boolean setsReserved(JsonNode node) {
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            boolean variables = member.getKey().toLowerCase(Locale.ROOT).contains("variables");
            if (variables && namesReserved(member.getValue())) {
                return true;
            }
        }
        for (JsonNode child : node) {
            if (setsReserved(child)) {
                return true;
            }
        }
        return false;
    }

    private static boolean namesReserved(JsonNode variables) {
        return FormSchema.RESERVED.stream().anyMatch(variables::has);
    }

    private static boolean holdsJavaObjects(JsonNode node) {
        JsonNode type = node.path("type");
        boolean typedValue = node.has("value") && type.isTextual();
        if (typedValue && REFUSED_TYPES.contains(type.asText().toLowerCase(Locale.ROOT))) {
            return true;
        }
        for (JsonNode child : node) {
            if (holdsJavaObjects(child)) {
                return true;
            }
        }
        return false;
    }

    /** Converts {@code {"variables": {"name": {"value": …}}}} to a map from name to value. */
    Map<String, Object> variables() {
        Map<String, Object> values = new HashMap<>();
        json.path("variables")
                .properties()
                .forEach(variable -> values.put(
                        variable.getKey(), JSON.convertValue(variable.getValue().path("value"), Object.class)));
        return values;
    }

    /** Returns the first unknown member, ignoring those that are false, null or empty. */
    Optional<String> besides(Set<String> known) {
        return json.properties().stream()
                .filter(member -> !known.contains(member.getKey()) && asks(member.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static boolean asks(JsonNode value) {
        boolean nothing = value.isMissingNode()
                || value.isNull()
                || value.isBoolean() && !value.booleanValue()
                || value.isContainerNode() && value.isEmpty();
        return !nothing;
    }

    Optional<String> text(String member) {
        return Optional.ofNullable(json.path(member).textValue());
    }

    /** Serialises the body. */
    byte[] bytes() throws IOException {
        return json.isMissingNode() ? new byte[0] : JSON.writeValueAsBytes(json);
    }
}

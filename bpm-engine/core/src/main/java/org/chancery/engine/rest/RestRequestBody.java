package org.chancery.engine.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.form.FormSchema;

/**
 * A parsed JSON request body.
 *
 * @param json the tree; a missing node if the body is empty
 */
record RestRequestBody(JsonNode json) {

    /** Maximum size of a JSON body; forms are far smaller. */
    static final int MAX_BYTES = 512 * 1024;

    /** Jackson 2, like Operaton: both must read the same values from a body. */
    static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private static final Set<String> FORBIDDEN_TYPES = Set.of("object", "file", "bytes", "serializable");

    /** Thrown for a rejected body, with an HTTP status. The message is a message code. */
    static final class InvalidBodyException extends Exception {
        private final int status;

        private InvalidBodyException(int status, String code) {
            super(code);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    static InvalidBodyException invalid(int status, String code) {
        return new InvalidBodyException(status, code);
    }

    static RestRequestBody read(HttpServletRequest request) throws IOException, InvalidBodyException {
        byte[] bytes = request.getInputStream().readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new InvalidBodyException(413, "rest.too-large");
        }
        try {
            return new RestRequestBody(JSON.readTree(bytes));
        } catch (JsonProcessingException e) {
            throw new InvalidBodyException(400, "rest.not-json");
        }
    }

    /** Returns whether any typed value is a Java object, a file or bytes. */
    boolean containsJavaObjects() {
        return containsJavaObjects(json);
    }

    /** Returns whether the body sets a variable that only the submission of a case may set. */
    boolean setsReservedVariable() {
        return setsReservedVariable(json);
    }

    /** Checks all variable members ({@code processVariablesLocal}, …) at any depth. */
    private static boolean setsReservedVariable(JsonNode node) {
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            boolean variables = member.getKey().toLowerCase(Locale.ROOT).contains("variables");
            if (variables && hasReservedName(member.getValue())) {
                return true;
            }
        }
        for (JsonNode child : node) {
            if (setsReservedVariable(child)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasReservedName(JsonNode variables) {
        return FormSchema.RESERVED.stream().anyMatch(variables::has);
    }

    private static boolean containsJavaObjects(JsonNode node) {
        JsonNode type = node.path("type");
        boolean typedValue = node.has("value") && type.isTextual();
        if (typedValue && FORBIDDEN_TYPES.contains(type.asText().toLowerCase(Locale.ROOT))) {
            return true;
        }
        return node.valueStream().anyMatch(RestRequestBody::containsJavaObjects);
    }

    /** Returns whether a list outside a variable's value contains null, on which Operaton's resources fail. */
    boolean containsNullElement() {
        return containsNullElement(json);
    }

    private static boolean containsNullElement(JsonNode node) {
        return node.isArray()
                ? node.valueStream().anyMatch(element -> element.isNull() || containsNullElement(element))
                : node.propertyStream()
                        .anyMatch(member -> !member.getKey().equals("value") && containsNullElement(member.getValue()));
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
    Optional<String> findUnknownMember(Set<String> known) {
        return json.properties().stream()
                .filter(member -> !known.contains(member.getKey()) && isSet(member.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static boolean isSet(JsonNode value) {
        boolean unset = value.isMissingNode()
                || value.isNull()
                || value.isBoolean() && !value.booleanValue()
                || value.isContainerNode() && value.isEmpty();
        return !unset;
    }

    Optional<String> text(String member) {
        return Optional.ofNullable(json.path(member).textValue());
    }

    /** Serialises the body. A missing one becomes an empty object, because Operaton's resources fail on null. */
    byte[] toBytes() throws IOException {
        return JSON.writeValueAsBytes(json.isMissingNode() || json.isNull() ? Map.of() : json);
    }
}

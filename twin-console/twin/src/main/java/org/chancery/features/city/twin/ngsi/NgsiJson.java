package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.math.BigInteger;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** JSON as maps and lists, with the data types of 4.6.3. A type mismatch throws a {@link NgsiException}. */
final class NgsiJson {

    /** Marks a deletion in a fragment (4.5.0). */
    static final String NULL = "urn:ngsi-ld:null";

    private static final int MAX_DEPTH = 16;
    private static final int MAX_URI_LENGTH = 256;
    private static final JsonMapper MAPPER = JsonMapper.shared();
    private static final JsonMapper STRICT_MAPPER = new JsonMapper(JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(40)
                    .build())
            .build());

    private NgsiJson() {}

    /** Parses and normalises untrusted JSON from a client. */
    static Object parse(byte[] json, NgsiException.Kind errorKind) {
        return normalize(parseRaw(json, errorKind));
    }

    /** Parses without applying {@link #normalize}. May return {@code null}. */
    static Object parseRaw(byte[] json, NgsiException.Kind errorKind) {
        try {
            return STRICT_MAPPER.readValue(json, Object.class);
        } catch (JacksonException e) {
            throw errorKind.exception("Expected valid JSON with unique members and at most " + MAX_DEPTH + " levels.");
        }
    }

    /** Restricts JSON to values that every node reads back from the journal unchanged. */
    static Object normalize(Object json) {
        return switch (json) {
            case null -> throw NgsiException.badData("null is not allowed; " + NULL + " deletes a member.");
            case Map<?, ?> members -> {
                Map<String, Object> normalized = new LinkedHashMap<>();
                members.forEach((name, value) -> normalized.put((String) normalize(name), normalize(value)));
                yield normalized;
            }
            case List<?> items -> items.stream().map(NgsiJson::normalize).toList();
            case BigInteger huge -> huge.doubleValue();
            case Double number when number.isInfinite() -> throw NgsiException.badData("A number is too large.");
            case String text
            when !StandardCharsets.UTF_8.newEncoder().canEncode(text) ->
                throw NgsiException.badData("A string is not valid Unicode.");
            default -> json;
        };
    }

    /** Parses trusted JSON written by this package. */
    static <T> T read(String json, Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    static String write(Object json) {
        return MAPPER.writeValueAsString(json);
    }

    /** Creates a mutable object that preserves member order. */
    static Map<String, Object> of(Object... namesAndValues) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            members.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return members;
    }

    /** Returns a mutable copy of an object. */
    static Map<String, Object> asObject(Object json, String label) {
        if (!(json instanceof Map<?, ?> members)) {
            throw NgsiException.badData(label + " must be a JSON object.");
        }
        Map<String, Object> copy = new LinkedHashMap<>();
        members.forEach((name, value) -> copy.put((String) name, value));
        return copy;
    }

    /** Returns a mutable copy. Rejects unsupported members, because ignoring one would change the request's meaning. */
    static Map<String, Object> asObject(Object json, String label, Set<String> supported) {
        Map<String, Object> members = asObject(json, label);
        for (String name : members.keySet()) {
            if (!supported.contains(name)) {
                throw NgsiException.unsupported("The member " + name + " of " + label);
            }
        }
        return members;
    }

    static Optional<Object> member(Map<String, Object> object, String name) {
        return Optional.ofNullable(object.get(name));
    }

    static List<?> asList(Object json, String label) {
        if (json instanceof List<?> items && !items.isEmpty()) {
            return items;
        }
        throw NgsiException.badData(label + " must be a non-empty array.");
    }

    static List<?> oneOrMore(Object json) {
        return json instanceof List<?> items ? items : List.of(json);
    }

    static String asString(Object json, String label) {
        if (json instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw NgsiException.badData(label + " must be a non-empty string.");
    }

    static List<String> asStrings(Object json, String label) {
        return asList(json, label).stream().map(item -> asString(item, label)).toList();
    }

    static boolean asBoolean(Object json, String label) {
        require(json instanceof Boolean, label + " must be true or false.");
        return (Boolean) json;
    }

    static String asUri(Object json, String label) {
        String text = asString(json, label);
        require(isUri(text), label + " must be a URI of at most " + MAX_URI_LENGTH + " characters.");
        return text;
    }

    static boolean isUri(String text) {
        try {
            return text.length() <= MAX_URI_LENGTH && !text.equals(NULL) && new URI(text).isAbsolute();
        } catch (URISyntaxException e) {
            return false;
        }
    }

    static Instant asInstant(Object json, String label) {
        return tryParseInstant(asString(json, label))
                .orElseThrow(
                        () -> NgsiException.badData(label + " must be a time in UTC, such as 2026-03-01T08:00:00Z."));
    }

    static Optional<Instant> tryParseInstant(String text) {
        try {
            return text.length() >= 20 && text.charAt(4) == '-' && text.charAt(10) == 'T' && text.endsWith("Z")
                    ? Optional.of(Instant.parse(text))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}

package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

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

/** JSON as maps and lists, with the data types of 4.6.3. A type mismatch throws a {@link Problem}. */
final class Json {

    /** Marks a deletion in a fragment (4.5.0). */
    static final String NULL = "urn:ngsi-ld:null";

    private static final int DEEPEST = 16;
    private static final int LONGEST_URI = 256;
    private static final JsonMapper OWN = new JsonMapper();
    private static final JsonMapper FOREIGN = new JsonMapper(JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEEPEST)
                    .maxNumberLength(40)
                    .build())
            .build());

    private Json() {}

    /** Parses and normalises untrusted JSON from a client. */
    static Object parse(byte[] json, Problem.Kind ifBroken) {
        return plain(raw(json, ifBroken));
    }

    /** Parses without applying {@link #plain}. May return {@code null}. */
    static Object raw(byte[] json, Problem.Kind ifBroken) {
        try {
            return FOREIGN.readValue(json, Object.class);
        } catch (JacksonException e) {
            throw ifBroken.because("Expected valid JSON with unique members and at most " + DEEPEST + " levels.");
        }
    }

    /** Restricts JSON to values that every node reads back from the journal unchanged. */
    static Object plain(Object json) {
        return switch (json) {
            case null -> throw Problem.bad("null is not allowed; " + NULL + " deletes a member.");
            case Map<?, ?> members -> {
                Map<String, Object> plain = new LinkedHashMap<>();
                members.forEach((name, value) -> plain.put((String) plain(name), plain(value)));
                yield plain;
            }
            case List<?> items -> items.stream().map(Json::plain).toList();
            case BigInteger huge -> huge.doubleValue();
            case Double number when number.isInfinite() -> throw Problem.bad("A number is too large.");
            case String text
            when !StandardCharsets.UTF_8.newEncoder().canEncode(text) -> throw Problem.bad("A string is not valid Unicode.");
            default -> json;
        };
    }

    /** Parses trusted JSON written by this package. */
    static <T> T read(String json, Class<T> type) {
        return OWN.readValue(json, type);
    }

    static String write(Object json) {
        return OWN.writeValueAsString(json);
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
    static Map<String, Object> object(Object json, String what) {
        if (!(json instanceof Map<?, ?> members)) {
            throw Problem.bad(what + " must be a JSON object.");
        }
        Map<String, Object> copy = new LinkedHashMap<>();
        members.forEach((name, value) -> copy.put((String) name, value));
        return copy;
    }

    /** Returns a mutable copy. Rejects unsupported members, because ignoring one would change the request's meaning. */
    static Map<String, Object> object(Object json, String what, Set<String> offered) {
        Map<String, Object> members = object(json, what);
        for (String name : members.keySet()) {
            if (!offered.contains(name)) {
                throw Problem.unsupported("The member " + name + " of " + what);
            }
        }
        return members;
    }

    static Optional<Object> member(Map<String, Object> object, String name) {
        return Optional.ofNullable(object.get(name));
    }

    static List<?> list(Object json, String what) {
        if (json instanceof List<?> items && !items.isEmpty()) {
            return items;
        }
        throw Problem.bad(what + " must be a non-empty array.");
    }

    static List<?> oneOrMore(Object json) {
        return json instanceof List<?> items ? items : List.of(json);
    }

    static String text(Object json, String what) {
        if (json instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw Problem.bad(what + " must be a non-empty string.");
    }

    static List<String> texts(Object json, String what) {
        return list(json, what).stream().map(item -> text(item, what)).toList();
    }

    static boolean truth(Object json, String what) {
        require(json instanceof Boolean, what + " must be true or false.");
        return (Boolean) json;
    }

    static String uri(Object json, String what) {
        String text = text(json, what);
        require(isUri(text), what + " must be a URI of at most " + LONGEST_URI + " characters.");
        return text;
    }

    static boolean isUri(String text) {
        try {
            return text.length() <= LONGEST_URI && !text.equals(NULL) && new URI(text).isAbsolute();
        } catch (URISyntaxException e) {
            return false;
        }
    }

    static Instant instant(Object json, String what) {
        return instant(text(json, what))
                .orElseThrow(() -> Problem.bad(what + " must be a time in UTC, such as 2026-03-01T08:00:00Z."));
    }

    static Optional<Instant> instant(String text) {
        try {
            return text.length() >= 20 && text.charAt(4) == '-' && text.charAt(10) == 'T' && text.endsWith("Z")
                    ? Optional.of(Instant.parse(text))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}

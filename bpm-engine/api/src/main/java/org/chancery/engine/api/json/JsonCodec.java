package org.chancery.engine.api.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Leaf;

/**
 * Reads and writes JSON that the engine itself has produced. Such JSON is expected to be valid, so a failure is an
 * {@link EngineException.Failed}. Thread-safe.
 */
public final class JsonCodec {

    /** A mapper that reads decimals exactly, for callers that handle errors themselves. Never reconfigure it. */
    public static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private JsonCodec() {}

    /** Parses a leaf's public part. */
    public static JsonNode parseRecord(Leaf leaf) {
        try {
            return JSON.readTree(leaf.publicPart());
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf.index() + " is not a record", e);
        }
    }

    public static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw unreadable();
        }
    }

    public static JsonNode parse(byte[] json) {
        return parse(new String(json, StandardCharsets.UTF_8));
    }

    public static Map<String, String> readStrings(String json) {
        return read(json, JSON.getTypeFactory().constructMapType(Map.class, String.class, String.class));
    }

    public static <T> T read(String json, Class<T> type) {
        return read(json, JSON.constructType(type));
    }

    private static <T> T read(String json, JavaType type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw unreadable();
        }
    }

    public static String write(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new EngineException.Failed("cannot write " + value.getClass().getSimpleName() + " as JSON", e);
        }
    }

    /** Has no cause, whose message would quote the text, which may be personal data. */
    private static EngineException unreadable() {
        return new EngineException.Failed("a stored JSON value cannot be read", null);
    }
}

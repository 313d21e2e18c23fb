package org.chancery.engine.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Leaf;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.JsonNode;
/**
 * Reads and writes JSON that the engine itself has produced. Such JSON is expected to be valid, so a failure is an
 * {@link EngineException.Failed}. Thread-safe.
 */
public final class JsonCodec {

/** The mapper with Jackson's defaults, for callers that handle errors themselves. Never reconfigure it. */
public static final ObjectMapper JSON = new ObjectMapper();

private JsonCodec() {}

/** Parses a leaf's public part. */
public static JsonNode parseRecord(Leaf leaf) {
try { return JSON.readTree(leaf.publicPart()); } catch (IOException e) { throw new EngineException.Failed("leaf " + leaf.index() + " is not a record", e); }
}

public static JsonNode parse(String json) { return read(json, JsonNode.class); }

public static <T> T read(String json, Class<T> type) {
try { return JSON.readValue(json, type); } catch (JsonProcessingException e) { // not chained: its message quotes the text, which may be personal data
throw new EngineException.Failed("a stored value is not a valid " + type.getSimpleName(), null); }
}

public static String write(Object value) {
try { return JSON.writeValueAsString(value); } catch (JsonProcessingException e) { throw new EngineException.Failed("cannot write " + value.getClass().getSimpleName() + " as JSON", e); }
}
}

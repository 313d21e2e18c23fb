package org.chancery.engine.spi.record;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the transitions of a ledger record. The conformance checker and the verifier have their own readers. Not
 * thread-safe.
 */
public class ParsedRecord {

    private static final ObjectMapper VALUES = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .build();

    /** The member that holds the transitions of an oversized record: zlib (RFC 1950) in base64url. */
    public static final String DEFLATED = "transitionsDeflated";

    /** The maximum size of a record's transitions as JSON. */
    public static final int MAX_INFLATED_BYTES = 2 * 1024 * 1024;

    private final long index;
    private final JsonNode header;

    /** Reads a record of this node's ledger, and opens it if it is confidential. */
    public ParsedRecord(Ledger ledger, Leaf leaf) {
        this(leaf.index(), ledger.record(leaf));
    }

    /** @param record a public or opened record in UTF-8 */
    public ParsedRecord(long index, byte[] record) {
        this(index, JsonCodec.parseRecord(index, record));
    }

    protected ParsedRecord(long index, JsonNode record) {
        this.index = index;
        this.header = record;
    }

    /** Returns the whole record, for its top-level members. */
    public JsonNode header() {
        return header;
    }

    /** Returns whether the transitions are compressed, so that {@link #uncompressedTransitions} has only the statuses. */
    public boolean isOversized() {
        return header.has(DEFLATED);
    }

    public Stream<ParsedTransition> uncompressedTransitions() {
        return toTransitions(header.path("transitions"));
    }

    /** Returns all transitions in order, including compressed ones. */
    public List<ParsedTransition> transitions() {
        if (!isOversized()) {
            return uncompressedTransitions().toList();
        }
        byte[] deflated = Base64.getUrlDecoder().decode(header.path(DEFLATED).asString(""));
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return toTransitions(JsonCodec.parse(in.readNBytes(MAX_INFLATED_BYTES)))
                    .toList();
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + index + " cannot be inflated", e);
        }
    }

    private Stream<ParsedTransition> toTransitions(JsonNode array) {
        return array.valueStream().map(members -> new ParsedTransition(index, header, members));
    }

    /** Returns a lookup from a transition's position to its private values by path. */
    public IntFunction<JsonNode> withheld() {
        JsonNode all = JsonCodec.parse(withheldJson());
        return position -> all.path(Integer.toString(position));
    }

    /** Converts a recorded value to the type of a process variable. Integers become {@link Long}. */
    public static @Nullable Object toValue(JsonNode value) {
        return VALUES.convertValue(value, Object.class);
    }

    /** Returns the private values as JSON; empty if the private part cannot be read. */
    protected byte[] withheldJson() {
        return new byte[0];
    }

    /** Returns the transitions that anyone can read in the leaf. */
    public List<ParsedTransition> publishedTransitions() {
        return header.has("published") ? toTransitions(header.get("published")).toList() : transitions();
    }
}

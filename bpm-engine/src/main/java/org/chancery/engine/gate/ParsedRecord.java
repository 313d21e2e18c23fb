package org.chancery.engine.gate;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.chancery.engine.EngineException;
import org.chancery.engine.json.JsonCodec;
import org.chancery.ledger.Leaf;

/**
 * Reads the transitions that {@link PublicTransitionEncoder} wrote. The private part is decrypted at most once, and
 * only if it is needed. The conformance checker and the verifier have their own readers. Not thread-safe.
 */
public final class ParsedRecord {

    private static final ObjectMapper VALUES = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);

    /** The member that holds the transitions of an oversized record: zlib (RFC 1950) in base64url. */
    static final String DEFLATED = "transitionsDeflated";

    /** The maximum size of a record's transitions as JSON. */
    public static final int MAX_INFLATED_BYTES = 2 * 1024 * 1024;

    private final Leaf leaf;
    private final JsonNode header;
    private final Function<Leaf, Optional<PrivatePart>> decryptor;
    private Optional<PrivatePart> part = Optional.empty();

    /** For reading only the public part. */
    public ParsedRecord(Leaf leaf) {
        this(leaf, any -> Optional.empty());
    }

    public ParsedRecord(Leaf leaf, Function<Leaf, Optional<PrivatePart>> decryptor) {
        this.leaf = leaf;
        this.header = JsonCodec.parseRecord(leaf);
        this.decryptor = decryptor;
    }

    public Optional<PrivatePart> privatePart() {
        part = part.or(() -> decryptor.apply(leaf));
        return part;
    }

    /** Returns whether the transitions are compressed, so that {@link #publicTransitions} has only the statuses. */
    public boolean isOversized() {
        return header.has(DEFLATED);
    }

    public Stream<ParsedTransition> publicTransitions() {
        return toTransitions(header.path("transitions"));
    }

    /** Returns all transitions in order, including compressed ones. */
    public List<ParsedTransition> transitions() {
        if (!isOversized()) {
            return publicTransitions().toList();
        }
        byte[] deflated = Base64.getUrlDecoder().decode(header.path(DEFLATED).asText());
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return toTransitions(JsonCodec.parse(in.readNBytes(MAX_INFLATED_BYTES)))
                    .toList();
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf.index() + " cannot be inflated", e);
        }
    }

    private Stream<ParsedTransition> toTransitions(JsonNode array) {
        return array.valueStream().map(members -> new ParsedTransition(leaf.index(), header, members));
    }

    /** Returns a lookup from a transition's position to its private values by path. */
    public IntFunction<JsonNode> withheld() {
        JsonNode all = JsonCodec.parse(privatePart().map(PrivatePart::withheld).orElse(new byte[0]));
        return position -> all.path(Integer.toString(position));
    }

    /** Converts a recorded value to the type of a process variable. Integers become {@link Long}. */
    public static Object toValue(JsonNode value) {
        return VALUES.convertValue(value, Object.class);
    }
}

package org.chancery.ledger.raft.consortium;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedRoster;
import org.chancery.ledger.verify.StrictJson;
import org.chancery.ledger.verify.TransitionParser;

/**
 * The public record of a roster. Its id follows from the roster's number, so that a voter finds all rosters without
 * reading the log. No other record may have such an id.
 */
public final class RosterRecord {

    /** The upper half of the id: a UUID of version 8 (RFC 9562 §5.8), which no random or name-based id equals. */
    private static final long ID_PREFIX = 0x6d65_6d62_6572_8000L;

    private RosterRecord() {}

    static UUID id(int number) {
        return new UUID(ID_PREFIX, Long.MIN_VALUE | number);
    }

    static boolean isReserved(UUID id) {
        return id.getMostSignificantBits() == ID_PREFIX;
    }

    /** @param node the voter that proposes it */
    public static LedgerEntry create(SignedRoster signed, String node, long term, Instant time) {
        UUID id = id(signed.roster().number());
        byte[] idBytes = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        String text =
                signed.render().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        String record = ("{\"id\":\"%s\",\"kind\":\"roster\",\"node\":%s,\"term\":%s,\"time\":\"%s\","
                        + "\"transitions\":[{\"text\":\"%s\",\"type\":\"roster-changed\"}],\"v\":4}")
                .formatted(
                        Base64.getUrlEncoder().withoutPadding().encodeToString(idBytes),
                        StrictJson.quote(node),
                        term,
                        time.truncatedTo(ChronoUnit.MILLIS),
                        text);
        return new LedgerEntry(id, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    /** Reads the roster without verifying it; empty unless the leaf is exactly what {@link #create} makes of it. */
    static Optional<SignedRoster> parse(Leaf leaf) {
        Map<String, Object> record = StrictJson.parseObject(new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .orElse(Map.of());
        Optional<Instant> time = CanonicalParser.instant(String.valueOf(record.get("time")));
        List<Map<String, Object>> events = TransitionParser.findByType("roster-changed", leaf.publicPart());
        if (time.isEmpty() || events.isEmpty() || leaf.privatePart().length > 0) {
            return Optional.empty();
        }
        try {
            SignedRoster signed =
                    SignedRoster.parse(String.valueOf(events.getFirst().get("text")));
            LedgerEntry expected = create(signed, String.valueOf(record.get("node")), leaf.term(), time.get());
            return Optional.of(signed)
                    .filter(_ ->
                            expected.id().equals(leaf.id()) && Arrays.equals(expected.publicPart(), leaf.publicPart()));
        } catch (MalformedTextException e) {
            return Optional.empty();
        }
    }
}

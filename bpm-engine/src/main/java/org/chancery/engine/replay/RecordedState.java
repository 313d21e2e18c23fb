package org.chancery.engine.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.StateHash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Finds the state hash recorded for a ledger size: the first {@link StateHash#RECORDED} transition with that size. Each
 * call resumes the scan. Not thread-safe.
 */
final class RecordedState {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final byte[] TYPE = ('"' + StateHash.RECORDED + '"').getBytes(StandardCharsets.US_ASCII);
    private static final int PAGE = 32; // each leaf may hold a megabyte of a document
    private static final long STANDING_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LOOK_AGAIN_MILLIS = 50;

    /**
     * @param node the node that recorded it
     * @param total {@link StateHash#total}
     */
    record Told(String node, String total) {}

    private final Ledger ledger;
    private final long size;
    private long next;
    private Optional<Told> told = Optional.empty();

    RecordedState(Ledger ledger, long size) {
        this.ledger = ledger;
        this.size = size;
        this.next = size; // it cannot have been recorded earlier
    }

    /** Scans up to the end of the local ledger. */
    Optional<Told> find() {
        while (told.isEmpty() && next < ledger.head().size()) {
            List<Leaf> page = ledger.leaves(next, next + PAGE);
            for (Leaf leaf : page) {
                next++;
                told = in(leaf.publicPart());
                if (told.isPresent()) {
                    break;
                }
            }
        }
        return told;
    }

    /**
     * Waits for the hash while the local ledger is growing and has fewer than {@code end} leaves.
     *
     * @param latest the absolute deadline, as {@link System#nanoTime}
     */
    Optional<Told> await(long end, long latest) throws InterruptedException {
        long seen = -1;
        long grown = 0;
        while (find().isEmpty() && next < end && System.nanoTime() - latest < 0) {
            long head = ledger.head().size();
            if (head != seen) {
                seen = head;
                grown = System.nanoTime();
            } else if (System.nanoTime() - grown > STANDING_NANOS) {
                break;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
        }
        return told;
    }

    private Optional<Told> in(byte[] record) {
        if (!contains(record)) {
            return Optional.empty();
        }
        try {
            JsonNode root = JSON.readTree(record);
            for (JsonNode transition : root.path("transitions")) {
                if (transition.path("type").asText().equals(StateHash.RECORDED)
                        && transition.path("size").asLong() == size) {
                    return Optional.of(new Told(
                            root.path("node").asText(), transition.path("hash").asText()));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("a record is not valid JSON", e);
        }
    }

    /** A byte search that avoids parsing unrelated records. */
    private static boolean contains(byte[] record) {
        for (int at = 0; at + TYPE.length <= record.length; at++) {
            int same = 0;
            while (same < TYPE.length && record[at + same] == TYPE[same]) {
                same++;
            }
            if (same == TYPE.length) {
                return true;
            }
        }
        return false;
    }
}

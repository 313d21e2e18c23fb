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
 * What the ledger tells of the state after so many leaves: the first transition {@link StateHash#RECORDED} with this size.
 * It goes on looking where it stopped. Not for several threads at once.
 */
final class RecordedState {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final byte[] TYPE = ('"' + StateHash.RECORDED + '"').getBytes(StandardCharsets.US_ASCII);
    private static final int PAGE = 32; // each leaf may hold a megabyte of a document
    private static final long STANDING_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LOOK_AGAIN_MILLIS = 50;

    /** @param node that recorded it @param total {@link StateHash#total} */
    record Told(String node, String total) {}

    private final Ledger ledger;
    private final long size;
    private long next;
    private Optional<Told> told = Optional.empty();

    RecordedState(Ledger ledger, long size) {
        this.ledger = ledger;
        this.size = size;
        this.next = size; // it cannot be told of before
    }

    /** As far as this node has the ledger by now. */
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
     * Waits as long as this node's copy of the ledger grows, and has fewer than {@code end} leaves.
     *
     * @param latest {@link System#nanoTime} at which it gives up in any case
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

    /** Most records are of something else, and need not be parsed. */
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

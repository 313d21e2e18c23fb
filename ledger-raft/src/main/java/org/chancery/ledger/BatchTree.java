package org.chancery.ledger;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.chancery.ledger.verify.ReadingLine;
import org.chancery.ledger.verify.ReadingReceiptText;
import org.chancery.ledger.verify.Rfc6962;

/**
 * The Merkle tree (RFC 9162 §2.1) over the events that share one entry of a side ledger. Each leaf has a salt of its own,
 * made from one secret seed, so that a receipt shows one reading and lets nobody guess the others. Not for several threads.
 */
public final class BatchTree {

    private final byte[] seed;
    private final List<byte[]> leaves = new ArrayList<>();

    /** @param seed random, and never shown */
    public BatchTree(Salt seed) {
        this.seed = seed.bytes();
    }

    public void add(Measurement reading) {
        add(leaf(reading, salt(leaves.size())));
    }

    /** A reading with a salt of its own, by its {@link #leaf}: the tree stays the same when both are forgotten. */
    public void add(Hash leaf) {
        leaves.add(leaf.bytes());
    }

    /** An event of another kind. Its leaf begins with a byte that no reading's line does. */
    public void add(byte[] event) {
        leaves.add(Rfc6962.leaf(ByteBuffer.allocate(1 + Salt.LENGTH + event.length)
                .put((byte) 0)
                .put(salt(leaves.size()).bytes())
                .put(event)
                .array()));
    }

    public Head head() {
        return new Head(leaves.size(), new Hash(leaves.isEmpty() ? Rfc6962.empty() : root(0, leaves.size())));
    }

    /**
     * The receipt of one reading, as a file's text.
     *
     * @param ofEntry the {@linkplain SideLedgers#receipt receipt of the entry} whose {@code events} and {@code root} are
     *     this tree's head
     * @throws IllegalArgumentException if another event is at this place
     */
    public String receipt(int place, Measurement reading, Receipt ofEntry) {
        return receipt(place, reading, salt(place), ofEntry);
    }

    /** The same of a reading with a salt of its own. */
    public String receipt(int place, Measurement reading, Salt salt, Receipt ofEntry) {
        if (!Arrays.equals(leaves.get(place), leaf(reading, salt).bytes())) {
            throw new IllegalArgumentException("a different event is at position " + place);
        }
        List<Hash> path = new ArrayList<>();
        for (int from = 0, to = leaves.size(); to - from > 1; ) {
            int split = split(from, to);
            path.add(new Hash(place < split ? root(split, to) : root(from, split)));
            if (place < split) {
                to = split;
            } else {
                from = split;
            }
        }
        return new ReadingReceiptText(new ReadingLine(reading, salt), place, path.reversed(), ofEntry.ofSide())
                .render();
    }

    /** The leaf hash of a reading (RFC 9162 §2.1.1). */
    public static Hash leaf(Measurement reading, Salt salt) {
        return new Hash(Rfc6962.leaf(new ReadingLine(reading, salt).render().getBytes(StandardCharsets.UTF_8)));
    }

    private Salt salt(int place) {
        byte[] numbered = ByteBuffer.allocate(seed.length + Integer.BYTES)
                .put(seed)
                .putInt(place)
                .array();
        return new Salt(Arrays.copyOf(Rfc6962.sha256(numbered), Salt.LENGTH));
    }

    private byte[] root(int from, int to) {
        return to - from == 1 ? leaves.get(from) : Rfc6962.node(root(from, split(from, to)), root(split(from, to), to));
    }

    private static int split(int from, int to) {
        return from + Integer.highestOneBit(to - from - 1);
    }
}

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
 * The Merkle tree (RFC 9162 §2.1) over the events batched in one side ledger entry. Each leaf has its own salt, derived
 * from a secret seed, so a receipt discloses one reading without making the others guessable. Not thread-safe.
 */
public final class BatchTree {

    private final byte[] seed;
    private final List<byte[]> leaves = new ArrayList<>();

    /** @param seed random and never disclosed */
    public BatchTree(Salt seed) {
        this.seed = seed.bytes();
    }

    public void add(Measurement reading) {
        add(leaf(reading, salt(leaves.size())));
    }

    /**
     * Adds an independently salted reading by its {@link #leaf} hash, so erasing reading and salt leaves the tree
     * unchanged.
     */
    public void add(Hash leaf) {
        leaves.add(leaf.bytes());
    }

    /** Adds an event other than a reading. Its leaf starts with a byte that no reading line starts with. */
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
     * Returns the text of the receipt file for one reading.
     *
     * @param ofEntry the {@linkplain SideLedgers#receipt receipt of the entry} whose {@code events} and {@code root}
     *     are this tree's head
     * @throws IllegalArgumentException if a different event is at this position
     */
    public String receipt(int place, Measurement reading, Receipt ofEntry) {
        return receipt(place, reading, salt(place), ofEntry);
    }

    /** Returns the text of the receipt file for an independently salted reading. */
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

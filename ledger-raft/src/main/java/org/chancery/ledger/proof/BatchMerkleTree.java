package org.chancery.ledger.proof;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.ReceiptReading;
import org.chancery.ledger.Salt;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.ReadingReceiptText;
import org.chancery.ledger.verify.SaltedReading;

/**
 * The Merkle tree (RFC 9162 §2.1) over the events batched in one side ledger entry. Each leaf has its own salt, derived
 * from a secret seed, so a receipt discloses one reading without making the others guessable. Not thread-safe.
 */
public final class BatchMerkleTree {

    private final byte[] seed;
    private final List<byte[]> leaves = new ArrayList<>();

    /** @param seed random and never disclosed */
    public BatchMerkleTree(Salt seed) {
        this.seed = seed.bytes();
    }

    public void add(ReceiptReading reading) {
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
        leaves.add(MerkleHasher.leaf(ByteBuffer.allocate(1 + Salt.LENGTH + event.length)
                .put((byte) 0)
                .put(salt(leaves.size()).bytes())
                .put(event)
                .array()));
    }

    public TreeHead head() {
        return new TreeHead(leaves.size(), new Hash(leaves.isEmpty() ? MerkleHasher.empty() : root(0, leaves.size())));
    }

    /**
     * Returns the text of the receipt file for one reading.
     *
     * @param entryReceipt the {@linkplain SideLedgerService#receipt receipt of the entry} whose {@code events} and
     *     {@code root} are this tree's head
     * @throws IllegalArgumentException if a different event is at this position
     */
    public String receipt(int position, ReceiptReading reading, Receipt entryReceipt) {
        return receipt(position, reading, salt(position), entryReceipt);
    }

    /** Returns the text of the receipt file for an independently salted reading. */
    public String receipt(int position, ReceiptReading reading, Salt salt, Receipt entryReceipt) {
        if (!Arrays.equals(leaves.get(position), leaf(reading, salt).bytes())) {
            throw new IllegalArgumentException("a different event is at position " + position);
        }
        List<Hash> path = new ArrayList<>();
        for (int from = 0, to = leaves.size(); to - from > 1; ) {
            int split = split(from, to);
            path.add(new Hash(position < split ? root(split, to) : root(from, split)));
            if (position < split) {
                to = split;
            } else {
                from = split;
            }
        }
        return new ReadingReceiptText(
                        new SaltedReading(reading, salt),
                        position,
                        path.reversed(),
                        ReceiptContents.parseSideReceipt(entryReceipt))
                .render();
    }

    /** The leaf hash of a reading (RFC 9162 §2.1.1). */
    public static Hash leaf(ReceiptReading reading, Salt salt) {
        return new Hash(
                MerkleHasher.leaf(new SaltedReading(reading, salt).render().getBytes(StandardCharsets.UTF_8)));
    }

    private Salt salt(int position) {
        byte[] numbered = ByteBuffer.allocate(seed.length + Integer.BYTES)
                .put(seed)
                .putInt(position)
                .array();
        return new Salt(Arrays.copyOf(MerkleHasher.sha256(numbered), Salt.LENGTH));
    }

    private byte[] root(int from, int to) {
        return to - from == 1
                ? leaves.get(from)
                : MerkleHasher.node(root(from, split(from, to)), root(split(from, to), to));
    }

    private static int split(int from, int to) {
        return from + Integer.highestOneBit(to - from - 1);
    }
}

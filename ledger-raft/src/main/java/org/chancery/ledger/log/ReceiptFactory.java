package org.chancery.ledger.log;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.ledger.verify.SideReceiptText;

/** Writes receipts for leaves of a store. */
public final class ReceiptFactory {

    private ReceiptFactory() {}

    /**
     * The receipt of a leaf under a checkpoint of the same log.
     *
     * @throws IllegalArgumentException if the checkpoint does not cover the leaf, or the leaf's public part is not one
     *     line of UTF-8
     */
    public static Receipt of(LogStore store, long index, Checkpoint checkpoint) {
        Leaf leaf = store.leaf(index);
        String text = new ReceiptText(
                        recordLine(leaf),
                        List.of(),
                        index,
                        store.inclusionProof(index, checkpoint.head().size()),
                        parse(checkpoint))
                .render();
        return new Receipt(index, text);
    }

    /**
     * Creates the receipt of a side ledger leaf, up to the main ledger's checkpoint.
     *
     * @param anchor an anchor that covers the leaf
     * @param anchorReceipt receipt of the main ledger entry that records the anchor
     */
    public static Receipt ofSideLedger(LogStore store, long index, SideLedgerAnchor anchor, Receipt anchorReceipt) {
        try {
            String text = new SideReceiptText(
                            recordLine(store.leaf(index)),
                            anchor.log(),
                            index,
                            store.inclusionProof(index, anchor.head().size()),
                            ReceiptText.parse(anchorReceipt.text().getBytes(StandardCharsets.UTF_8)))
                    .render();
            return new Receipt(index, text);
        } catch (MalformedTextException e) {
            throw new IllegalArgumentException("the anchor's receipt is malformed", e);
        }
    }

    private static String recordLine(Leaf leaf) {
        try {
            String line = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(leaf.publicPart()))
                    .toString();
            if (line.isEmpty() || line.indexOf('\n') >= 0) {
                throw new IllegalArgumentException("the record of leaf " + leaf.index() + " is not one line");
            }
            return line;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the record of leaf " + leaf.index() + " is not UTF-8", e);
        }
    }

    private static CheckpointNote parse(Checkpoint checkpoint) {
        try {
            return CheckpointNote.parse(checkpoint.note());
        } catch (MalformedTextException e) {
            throw new IllegalArgumentException("the checkpoint is malformed", e);
        }
    }
}

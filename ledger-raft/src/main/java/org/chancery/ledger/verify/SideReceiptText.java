package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.SideLedgerAnchor;

/**
 * A parsed side ledger receipt; the package documentation describes the format.
 *
 * @param record the side ledger's entry, one line
 * @param log the side ledger's name
 * @param index the entry's leaf index there
 * @param proof inclusion proof in the anchored tree
 * @param anchorReceipt receipt of the main ledger entry that holds the anchor
 */
public record SideReceiptText(String record, String log, long index, List<Hash> proof, ReceiptText anchorReceipt) {

    private static final String FIRST_LINE = "chancery side receipt v1";
    private static final String LOG = "log ";

    public SideReceiptText {
        proof = List.copyOf(proof);
    }

    /** Returns whether the file starts with the side receipt header. */
    public static boolean hasHeader(byte[] file) {
        byte[] first = (FIRST_LINE + "\n").getBytes(StandardCharsets.UTF_8);
        return file.length > first.length && Arrays.equals(file, 0, first.length, first, 0, first.length);
    }

    /** Parses a receipt in canonical form, without verifying it. */
    public static SideReceiptText parse(byte[] file) throws MalformedTextException {
        ReceiptText.LineReader lines = new ReceiptText.LineReader(file, FIRST_LINE);
        String record = lines.next();
        if (record.isEmpty()) {
            throw lines.malformed(FormatError.NOT_A_RECEIPT);
        }
        String log = lines.next();
        if (!log.startsWith(LOG)) {
            throw lines.malformed(FormatError.NOT_A_PROOF);
        }
        long index = ReceiptText.parseIndex(lines);
        List<Hash> proof = ReceiptText.parseProof(lines);
        SideReceiptText receipt;
        try {
            ReceiptText anchorReceipt = ReceiptText.parse(lines.rest().getBytes(StandardCharsets.UTF_8));
            receipt = new SideReceiptText(record, log.substring(LOG.length()), index, proof, anchorReceipt);
        } catch (MalformedTextException e) {
            throw e.withLineOffset(lines.number);
        }
        if (!Arrays.equals(receipt.render().getBytes(StandardCharsets.UTF_8), file)) {
            throw new MalformedTextException(1, FormatError.NOT_A_RECEIPT);
        }
        return receipt;
    }

    /** The receipt as a file's text. */
    public String render() {
        return String.join("\n", FIRST_LINE, record, LOG + log, ReceiptText.renderProof(index, proof))
                + anchorReceipt.render();
    }

    /** Verifies the record against the already verified main ledger entry. */
    ReceiptVerdict verifyAgainst(ReceiptVerdict.Valid valid) {
        Optional<SideLedgerAnchor> anchor =
                AnchorVerifier.findAll(valid.record().getBytes(StandardCharsets.UTF_8)).stream()
                        .filter(one -> one.log().equals(log) && one.isSiblingOf(valid.origin()))
                        .findFirst();
        if (anchor.isEmpty()) {
            return new ReceiptVerdict.Altered(ReceiptVerdict.Part.ANCHOR, log);
        }
        Hash leaf = new Hash(MerkleHasher.leaf(record.getBytes(StandardCharsets.UTF_8)));
        return MerkleProofVerifier.verifyInclusion(
                        index, leaf, proof, anchor.get().head())
                ? new ReceiptVerdict.Anchored(
                        valid, log, index, anchor.get().head().size(), record)
                : new ReceiptVerdict.Altered(ReceiptVerdict.Part.SIDE_RECORD_OR_PROOF, log);
    }
}

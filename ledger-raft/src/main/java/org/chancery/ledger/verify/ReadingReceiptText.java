package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;

/**
 * A parsed reading receipt; the package documentation describes the format.
 *
 * @param index the reading's position among its entry's events
 * @param proof inclusion proof in the entry's event tree
 * @param entry the receipt of that entry
 */
public record ReadingReceiptText(SaltedReading line, long index, List<Hash> proof, SideReceiptText entry) {

    private static final String FIRST_LINE = "chancery reading receipt v1";

    public ReadingReceiptText {
        proof = List.copyOf(proof);
    }

    /** Returns whether the file starts with the reading receipt header. */
    static boolean hasHeader(byte[] file) {
        byte[] first = (FIRST_LINE + "\n").getBytes(StandardCharsets.UTF_8);
        return file.length > first.length && Arrays.equals(file, 0, first.length, first, 0, first.length);
    }

    /** Parses a receipt in canonical form, without verifying it. */
    public static ReadingReceiptText parse(byte[] file) throws MalformedTextException {
        ReceiptText.LineReader lines = new ReceiptText.LineReader(file, FIRST_LINE);
        SaltedReading line =
                SaltedReading.parse(lines.next()).orElseThrow(() -> lines.malformed(FormatError.BAD_VALUE));
        long index = ReceiptText.parseIndex(lines);
        List<Hash> proof = ReceiptText.parseProof(lines);
        try {
            return new ReadingReceiptText(
                    line, index, proof, SideReceiptText.parse(lines.rest().getBytes(StandardCharsets.UTF_8)));
        } catch (MalformedTextException e) {
            throw e.withLineOffset(lines.number);
        }
    }

    /** The receipt as a file's text. */
    public String render() {
        return String.join("\n", FIRST_LINE, line.render(), ReceiptText.renderProof(index, proof)) + entry.render();
    }

    /** Verifies the reading against its already verified entry. */
    ReceiptVerdict verifyAgainst(ReceiptVerdict.Anchored valid) {
        Hash leaf = new Hash(MerkleHasher.leaf(line.render().getBytes(StandardCharsets.UTF_8)));
        return StrictJson.parseObject(valid.record())
                        .flatMap(ReadingReceiptText::tree)
                        .filter(tree -> MerkleProofVerifier.verifyInclusion(index, leaf, proof, tree))
                        .isPresent()
                ? new ReceiptVerdict.Measured(valid, line.reading())
                : new ReceiptVerdict.Altered(ReceiptVerdict.Part.READING, valid.log());
    }

    private static Optional<TreeHead> tree(Map<String, Object> record) {
        return record.get("events") instanceof StrictJson.Number size && record.get("root") instanceof String root
                ? CanonicalParser.hash(root)
                        .map(hash -> new TreeHead(
                                CanonicalParser.number(size.literal()).orElse(0), hash))
                : Optional.empty();
    }
}

package org.chancery.ledger.verify;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.Hash;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.TreeHead;

/** Reads side ledger anchors from records and verifies their consistency proofs. */
public final class AnchorVerifier {

    private static final int MAX_PROOF = 64;

    private AnchorVerifier() {}

    /** Returns the anchors in a record's public part, skipping malformed ones. */
    public static List<SideLedgerAnchor> findAll(byte[] publicPart) {
        return TransitionParser.findByType(SideLedgerAnchor.TYPE, publicPart).stream()
                .flatMap(fields -> parse(fields).stream())
                .toList();
    }

    /** Parses the fields of a transition; empty if they are not in canonical form. */
    public static Optional<SideLedgerAnchor> parse(Map<String, ?> fields) {
        if (!(fields.get("checkpoint") instanceof String checkpoint)
                || !(fields.get("proof") instanceof List<?> proof)
                || proof.size() > MAX_PROOF) {
            return Optional.empty();
        }
        List<String> lines = checkpoint.lines().toList();
        List<Hash> hashes = Stream.concat(lines.stream().skip(2).limit(1), proof.stream())
                .flatMap(hash -> CanonicalParser.hash(String.valueOf(hash)).stream())
                .toList();
        if (lines.size() != 3 || hashes.size() != proof.size() + 1) {
            return Optional.empty();
        }
        SideLedgerAnchor anchor = new SideLedgerAnchor(
                lines.getFirst(),
                new TreeHead(CanonicalParser.number(lines.get(1)).orElse(0), hashes.getFirst()),
                hashes.subList(1, hashes.size()));
        return anchor.head().size() > 0 && anchor.toFields().get("checkpoint").equals(checkpoint)
                ? Optional.of(anchor)
                : Optional.empty();
    }

    /** Returns whether an anchor proves consistency with the previous one, or is a valid first anchor. */
    public static boolean isConsistent(SideLedgerAnchor anchor, Optional<SideLedgerAnchor> previous) {
        return previous.map(last -> last.log().equals(anchor.log())
                        && MerkleProofVerifier.verifyConsistency(last.head(), anchor.head(), anchor.proof()))
                .orElse(anchor.proof().isEmpty());
    }
}

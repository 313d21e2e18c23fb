package org.chancery.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.MerkleProofVerifier;
import org.chancery.ledger.verify.TransitionParser;

/**
 * A side ledger's tree head as recorded in the main ledger. Every entry it covers can be proven up to a main
 * checkpoint, and readers of the main ledger can verify that the side ledger is append-only.
 *
 * <p>It is recorded as a transition of type {@value #TYPE}: {@code checkpoint} holds the lines of a C2SP
 * tlog-checkpoint (name, size, root), and {@code proof} a consistency proof (RFC 9162 §2.1.4) from the previous anchor.
 *
 * @param log the side ledger's name
 * @param head its size (at least 1) and root
 * @param proof proof that the previous anchor's tree is a prefix of this one; empty for the first anchor
 */
public record SideLedgerAnchor(String log, TreeHead head, List<Hash> proof) {

    /** Type of the transition. */
    public static final String TYPE = "anchored";

    private static final int MAX_PROOF = 64;

    public SideLedgerAnchor {
        proof = List.copyOf(proof);
    }

    /** Returns the fields of this anchor's transition. */
    public Map<String, Object> toFields() {
        return Map.of(
                "checkpoint",
                log + "\n" + head.size() + "\n" + head.root().base64() + "\n",
                "proof",
                proof.stream().map(Hash::base64).toList());
    }

    /** Returns the anchors in a record's public part, skipping malformed ones. */
    public static List<SideLedgerAnchor> findAll(byte[] publicPart) {
        return TransitionParser.findByType(TYPE, publicPart).stream()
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

    /** Returns whether the log's name differs from {@code main} only in its last segment. Any other log is foreign. */
    public boolean isSiblingOf(String main) {
        int last = main.lastIndexOf('/') + 1;
        return !log.equals(main) && log.startsWith(main.substring(0, last)) && log.indexOf('/', last) < 0;
    }

    /** Returns whether this anchor proves consistency with the previous one, or is a valid first anchor. */
    public boolean isConsistentWith(Optional<SideLedgerAnchor> previous) {
        return previous.map(last ->
                        last.log().equals(log) && MerkleProofVerifier.verifyConsistency(last.head(), head, proof))
                .orElse(proof.isEmpty());
    }
}

package org.chancery.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.verify.Canonical;
import org.chancery.ledger.verify.ProofVerifier;
import org.chancery.ledger.verify.Transitions;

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
public record Anchor(String log, Head head, List<Hash> proof) {

    /** Type of the transition. */
    public static final String TYPE = "anchored";

    private static final int MAX_PROOF = 64;

    public Anchor {
        proof = List.copyOf(proof);
    }

    /** Returns the fields of this anchor's transition. */
    public Map<String, Object> told() {
        return Map.of(
                "checkpoint",
                log + "\n" + head.size() + "\n" + head.root().base64() + "\n",
                "proof",
                proof.stream().map(Hash::base64).toList());
    }

    /** Returns the anchors in a record's public part, skipping malformed ones. */
    public static List<Anchor> in(byte[] publicPart) {
        return Transitions.of(TYPE, publicPart).stream()
                .flatMap(told -> read(told).stream())
                .toList();
    }

    /** Parses the fields of a transition; empty if they are not in canonical form. */
    public static Optional<Anchor> read(Map<String, ?> told) {
        if (!(told.get("checkpoint") instanceof String checkpoint)
                || !(told.get("proof") instanceof List<?> proof)
                || proof.size() > MAX_PROOF) {
            return Optional.empty();
        }
        List<String> lines = checkpoint.lines().toList();
        List<Hash> hashes = Stream.concat(lines.stream().skip(2).limit(1), proof.stream())
                .flatMap(hash -> Canonical.hash(String.valueOf(hash)).stream())
                .toList();
        if (lines.size() != 3 || hashes.size() != proof.size() + 1) {
            return Optional.empty();
        }
        Anchor read = new Anchor(
                lines.getFirst(),
                new Head(Canonical.number(lines.get(1)).orElse(0), hashes.getFirst()),
                hashes.subList(1, hashes.size()));
        return read.head().size() > 0 && read.told().get("checkpoint").equals(checkpoint)
                ? Optional.of(read)
                : Optional.empty();
    }

    /** Returns whether the log's name differs from {@code main} only in its last segment. Any other log is foreign. */
    public boolean isBeside(String main) {
        int last = main.lastIndexOf('/') + 1;
        return !log.equals(main) && log.startsWith(main.substring(0, last)) && log.indexOf('/', last) < 0;
    }

    /** Returns whether this anchor proves consistency with the previous one, or is a valid first anchor. */
    public boolean follows(Optional<Anchor> before) {
        return before.map(last -> last.log().equals(log) && ProofVerifier.consistent(last.head(), head, proof))
                .orElse(proof.isEmpty());
    }
}

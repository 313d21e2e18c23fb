package org.chancery.ledger;

import java.util.List;
import java.util.Map;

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

    /** Returns whether the log's name differs from {@code main} only in its last segment. Any other log is foreign. */
    public boolean isSiblingOf(String main) {
        int last = main.lastIndexOf('/') + 1;
        return !log.equals(main) && log.startsWith(main.substring(0, last)) && log.indexOf('/', last) < 0;
    }
}

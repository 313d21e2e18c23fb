package org.chancery.engine.cases;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.RecordOpening;

/**
 * Decides whether an anonymous caller may ask for a case's latest status by one of its leaves. Whoever knows the
 * pseudonym may follow the status, but must not be able to find the case's other leaves. Thread-safe.
 *
 * <p>The work of a refusal must not tell anything about the leaf. Looking up its case would tell which leaves share one,
 * and opening it takes longer for a larger record. So each leaf is opened once, and a caller cannot add up that time.
 */
final class StatusQueryGuard {
    /** @param cases the pseudonyms of the cases whose status it records */
    private record LeafSummary(boolean isPublic, List<String> cases) {}

    private final Ledger ledger;
    private final OnceOnlyCache<Long, LeafSummary> cache = new OnceOnlyCache<>();

    StatusQueryGuard(Ledger ledger) {
        this.ledger = ledger;
    }

    boolean mayAskAbout(long leaf, String caseName) {
        if (leaf < 0 || leaf >= ledger.head().size()) {
            return false;
        }
        LeafSummary summary = summarize(leaf);
        return summary.isPublic() || summary.cases().stream().anyMatch(name -> isSameName(caseName, name));
    }

    boolean isPublic(long leaf) {
        return summarize(leaf).isPublic();
    }

    private LeafSummary summarize(long index) {
        return cache.get(index, () -> read(ledger.leaf(index)));
    }

    private LeafSummary read(Leaf leaf) {
        if (!RecordOpening.isConfidential(leaf.publicPart())) {
            return new LeafSummary(true, List.of());
        }
        return new LeafSummary(
                false,
                new ParsedRecord(ledger, leaf)
                        .uncompressedTransitions()
                        .filter(transition -> transition.type().equals("status"))
                        .map(transition -> transition.inherited("case"))
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList());
    }

    /** Compares in constant time, because a confidential case's pseudonym is a secret. */
    static boolean isSameName(String named, String pseudonym) {
        return MessageDigest.isEqual(
                named.getBytes(StandardCharsets.UTF_8), pseudonym.getBytes(StandardCharsets.UTF_8));
    }
}

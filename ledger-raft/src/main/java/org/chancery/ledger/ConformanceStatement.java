package org.chancery.ledger;

import java.time.Instant;
import java.util.List;
import org.chancery.ledger.verify.FindingListCodec;

/**
 * A witness's signed statement that all entries up to a tree size are conformant, except those listed. Statements are
 * equal if their signed notes are. Not a record class, because it caches the rendered findings, which can be long and
 * are read often.
 */
public final class ConformanceStatement {

    private final String witness;
    private final String verifierKey;
    private final TreeHead head;
    private final Instant at;
    private final List<ConformanceFinding> findings;
    private final String note;

    /** Computed lazily; a race is harmless because all threads compute the same value. */
    private volatile RenderedFindings rendered;

    private record RenderedFindings(String text, Hash digest) {}

    /**
     * @param witness name of the signing key
     * @param verifierKey that key, in C2SP signed-note format
     * @param head the checked tree head, which the witness has also cosigned
     * @param at signing time
     * @param findings all deviations and unchecked entries in log order; never {@link ConformanceFinding.Conformant}
     * @param note the statement as a C2SP signed-note; see {@code org.chancery.ledger.verify.ConformanceNote}
     */
    public ConformanceStatement(
            String witness,
            String verifierKey,
            TreeHead head,
            Instant at,
            List<ConformanceFinding> findings,
            String note) {
        this.witness = witness;
        this.verifierKey = verifierKey;
        this.head = head;
        this.at = at;
        this.findings = List.copyOf(findings);
        this.note = note;
    }

    /** Name of the signing key. */
    public String witness() {
        return witness;
    }

    /** The verifier key, in C2SP signed-note format. */
    public String verifierKey() {
        return verifierKey;
    }

    /** The checked tree head. */
    public TreeHead head() {
        return head;
    }

    /** The signing time. */
    public Instant at() {
        return at;
    }

    /** All deviations and unchecked entries, in log order. */
    public List<ConformanceFinding> findings() {
        return findings;
    }

    /** The statement, a C2SP signed-note. */
    public String note() {
        return note;
    }

    /** Returns the published findings list, one per line. {@link #findingsDigest} covers its UTF-8 bytes. */
    public String findingsText() {
        return rendered().text();
    }

    /** SHA-256 of the findings list, as included in the statement. */
    public Hash findingsDigest() {
        return rendered().digest();
    }

    private RenderedFindings rendered() {
        RenderedFindings cached = rendered;
        if (cached == null) {
            String text = FindingListCodec.format(findings);
            cached = new RenderedFindings(text, FindingListCodec.digest(text));
            rendered = cached;
        }
        return cached;
    }

    /** Returns the signing key's id: eight hex digits, as in the verifier key. */
    public String keyId() {
        return verifierKey.substring(witness.length() + 1, witness.length() + 9);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConformanceStatement statement
                && note.equals(statement.note)
                && verifierKey.equals(statement.verifierKey);
    }

    @Override
    public int hashCode() {
        return note.hashCode();
    }

    @Override
    public String toString() {
        return note;
    }
}

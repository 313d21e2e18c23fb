package org.chancery.ledger;

import java.time.Instant;
import java.util.List;
import org.chancery.ledger.verify.Findings;

/**
 * A witness's signed statement that all entries up to a tree size are conformant, except those listed. Statements are
 * equal if their signed notes are. Not a record class, because it caches the rendered findings, which can be long and
 * are read often.
 */
public final class Lawfulness {

    private final String witness;
    private final String verifierKey;
    private final Head head;
    private final Instant at;
    private final List<Judgement> findings;
    private final String note;

    /** Computed lazily; a race is harmless because all threads compute the same value. */
    private volatile Written written;

    private record Written(String text, Hash digest) {}

    /**
     * @param witness name of the signing key
     * @param verifierKey that key, in C2SP signed-note format
     * @param head the checked tree head, which the witness has also cosigned
     * @param at signing time
     * @param findings all deviations and unchecked entries in log order; never {@link Judgement.Lawful}
     * @param note the statement as a C2SP signed-note; see {@code org.chancery.ledger.verify.ConformanceNote}
     */
    public Lawfulness(
            String witness, String verifierKey, Head head, Instant at, List<Judgement> findings, String note) {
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
    public Head head() {
        return head;
    }

    /** The signing time. */
    public Instant at() {
        return at;
    }

    /** All deviations and unchecked entries, in log order. */
    public List<Judgement> findings() {
        return findings;
    }

    /** The statement, a C2SP signed-note. */
    public String note() {
        return note;
    }

    /** Returns the published findings list, one per line. {@link #findingsDigest} covers its UTF-8 bytes. */
    public String findingsText() {
        return written().text();
    }

    /** SHA-256 of the findings list, as included in the statement. */
    public Hash findingsDigest() {
        return written().digest();
    }

    private Written written() {
        Written known = written;
        if (known == null) {
            String text = Findings.text(findings);
            known = new Written(text, Findings.digest(text));
            written = known;
        }
        return known;
    }

    /** Returns the signing key's id: eight hex digits, as in the verifier key. */
    public String keyId() {
        return verifierKey.substring(witness.length() + 1, witness.length() + 9);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Lawfulness said && note.equals(said.note) && verifierKey.equals(said.verifierKey);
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

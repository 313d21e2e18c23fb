package org.chancery.audit.conformance;

import java.time.Instant;
import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;

/**
 * A witness's signed statement that all entries up to a tree size are conformant, except those listed. Statements are
 * equal if their signed notes are. The rendered findings are kept, because they can be long and are read often.
 *
 * @param witness name of the signing key
 * @param verifierKey that key, in C2SP signed-note format
 * @param head the checked tree head, which the witness has also cosigned
 * @param at signing time
 * @param findings all deviations and unchecked entries in log order; never {@link ConformanceFinding.Conformant}
 * @param note the statement as a C2SP signed-note; see {@code org.chancery.audit.attestation.ConformanceStatementNote}
 * @param findingsText the published findings list, one per line
 * @param findingsDigest SHA-256 of that list's UTF-8 bytes, as included in the note
 */
public record ConformanceStatement(
        String witness,
        String verifierKey,
        TreeHead head,
        Instant at,
        List<ConformanceFinding> findings,
        String note,
        String findingsText,
        Hash findingsDigest) {

    public ConformanceStatement {
        findings = List.copyOf(findings);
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

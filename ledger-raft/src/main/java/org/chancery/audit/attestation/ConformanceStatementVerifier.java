package org.chancery.audit.attestation;

import java.util.List;
import java.util.Optional;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Verifies a witness's conformance statement ({@link ConformanceStatementNote}) and its findings offline. Any one trusted key
 * may have signed it; other signatures are ignored.
 */
public final class ConformanceStatementVerifier {

    /** Longest statement, in bytes. */
    public static final int MAX_BYTES = 64 * 1024;

    /** Longest list of findings, in bytes. */
    public static final int MAX_FINDINGS_BYTES = 64 * 1024 * 1024;

    private final List<VerifierKey> trusted;

    /** @param trusted the witnesses' dedicated conformance keys */
    public ConformanceStatementVerifier(List<VerifierKey> trusted) {
        this.trusted = List.copyOf(trusted);
    }

    /** The result of the verification. */
    public sealed interface Outcome {

        /**
         * The statement is authentic.
         *
         * @param findings the list; empty if none was given
         */
        record Genuine(VerifierKey signer, ConformanceStatementNote note, Optional<List<ConformanceFinding>> findings)
                implements Outcome {}

        /** The statement was altered after signing. */
        record Altered(String signer) implements Outcome {}

        /** The findings differ from the signed list: one was added, removed, changed or moved. */
        record OtherList(ConformanceStatementNote note) implements Outcome {}

        /** No trusted key signed it. */
        record UnknownSigner(String name) implements Outcome {}

        /** @param inFindings true if the findings list is malformed, false if the statement is */
        record Malformed(boolean inFindings, int line, FormatError error) implements Outcome {}
    }

    /** @param findings the list as served; empty to verify only the statement */
    public Outcome verify(byte[] statement, Optional<byte[]> findings) {
        ConformanceStatementNote note;
        try {
            note = parse(statement);
        } catch (MalformedTextException e) {
            return new Outcome.Malformed(false, e.line(), e.error());
        }
        for (VerifierKey key : trusted) {
            if (note.note().signatures().stream().anyMatch(key::matches)) {
                return note.isSignedBy(key) ? verifyFindings(key, note, findings) : new Outcome.Altered(key.name());
            }
        }
        return new Outcome.UnknownSigner(note.note().signatures().getFirst().name());
    }

    private static ConformanceStatementNote parse(byte[] statement) throws MalformedTextException {
        String text = CanonicalParser.text(statement, MAX_BYTES);
        ConformanceStatementNote note = ConformanceStatementNote.parse(text);
        if (!note.note().render().equals(text)) {
            throw new MalformedTextException(1, FormatError.NOT_A_STATEMENT); // not in canonical form
        }
        return note;
    }

    private static Outcome verifyFindings(
            VerifierKey signer, ConformanceStatementNote note, Optional<byte[]> findings) {
        if (findings.isEmpty()) {
            return new Outcome.Genuine(signer, note, Optional.empty());
        }
        try {
            String text = CanonicalParser.text(findings.get(), MAX_FINDINGS_BYTES);
            if (!FindingListCodec.digest(text).equals(note.findings())) {
                return new Outcome.OtherList(note);
            }
            List<ConformanceFinding> list = FindingListCodec.parse(text);
            return note.matchesFindings(list)
                    ? new Outcome.Genuine(signer, note, Optional.of(list))
                    : new Outcome.OtherList(note); // the signed counts do not match the list
        } catch (MalformedTextException e) {
            return new Outcome.Malformed(true, e.line(), e.error());
        }
    }
}

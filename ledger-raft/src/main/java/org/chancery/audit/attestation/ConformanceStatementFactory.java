package org.chancery.audit.attestation;

import java.time.Instant;
import java.util.List;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.VerifierKey;

/** Creates statements whose findings list and digest match their findings. */
public final class ConformanceStatementFactory {

    private ConformanceStatementFactory() {}

    /** See {@link ConformanceStatement} for the parameters. The note is not verified. */
    public static ConformanceStatement create(
            String witness, String key, TreeHead head, Instant at, List<ConformanceFinding> findings, String note) {
        String text = FindingListCodec.format(findings);
        return new ConformanceStatement(witness, key, head, at, findings, note, text, FindingListCodec.digest(text));
    }

    /** Creates the statement that was verified, together with its findings. */
    public static ConformanceStatement create(ConformanceStatementVerifier.Outcome.Genuine verified) {
        ConformanceStatementNote note = verified.note();
        VerifierKey key = verified.signer();
        List<ConformanceFinding> findings = verified.findings().orElseThrow();
        String text = note.note().render();
        return create(key.name(), key.text(), note.head(), note.at(), findings, text);
    }
}

package org.chancery.audit.attestation;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/** Signs conformance statements with a checker's key. */
public record ConformanceStatementFixture(FileSigningKey key) {

    public static final String ORIGIN = "log.example/main";
    public static final Instant AT = Instant.parse("2026-11-24T01:02:03.456Z");
    public static final List<ConformanceFinding> FINDINGS = List.of(
            new ConformanceFinding.Deviation("Jx0Q", 3, "Activity_Approve", "completed without its approval"),
            new ConformanceFinding.Unchecked(5, "decision d7 has a withheld input"),
            new ConformanceFinding.Deviation("k77", 9, "", "ended twice"));

    public static ConformanceStatementFixture create(Path directory, String name) {
        return new ConformanceStatementFixture(FileSigningKey.open(directory.resolve("judge.p12"), "lawfulness", name));
    }

    public VerifierKey verifierKey() {
        return new VerifierKey(key.name(), key.publicKey());
    }

    public static TreeHead head(long size) {
        byte[] root = new byte[Hash.LENGTH];
        root[0] = (byte) size;
        return new TreeHead(size, new Hash(root));
    }

    public String statement(long size, List<ConformanceFinding> findings) {
        return sign(ConformanceStatementNote.text(ORIGIN, head(size), AT, findings));
    }

    public String sign(String text) {
        byte[] signature = key.sign(text.getBytes(StandardCharsets.UTF_8));
        return new SignedNote(
                        text,
                        List.of(new SignedNote.Signature(
                                key.name(), verifierKey().keyId(), signature)))
                .render();
    }
}

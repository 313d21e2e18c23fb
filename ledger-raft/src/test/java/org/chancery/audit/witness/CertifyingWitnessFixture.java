package org.chancery.audit.witness;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.FakeLogServer;
import org.chancery.ledger.witness.TiledLogClient;
import org.chancery.ledger.witness.Witness;

/** A third-party witness whose checker returns scripted results. Tests can also sign directly with its key. */
final class CertifyingWitnessFixture implements AutoCloseable {

    static final String NAME = "court.example/w";

    final Witness witness;
    final List<ConformanceFinding> findings = new ArrayList<>();
    private final List<CaseStatement> ended = new ArrayList<>();
    private final FileSigningKey key;
    private final FakeLogServer log;
    private final ConformanceAttestor attestor;

    CertifyingWitnessFixture(Path directory, FakeLogServer log) {
        this.log = log;
        witness = Witness.open(directory, NAME, List.of(log.key.verifierKey()), Clock.systemUTC());
        key = FileSigningKey.open(
                directory.resolve("keys/lawfulness.p12"), ConformanceWitness.CONFORMANCE_ROLE, NAME + "/lawfulness");
        attestor = ConformanceWitness.of(witness)
                .createAttestor(log.key.verifierKey().name(), () -> new ConformanceChecker() {
                    @Override
                    public List<ConformanceFinding> check(long leaf, byte[] record) {
                        return findings.stream()
                                .filter(found ->
                                        found instanceof ConformanceFinding.Deviation one && one.leaf() == leaf)
                                .toList();
                    }

                    @Override
                    public List<CaseStatement> pollEndedCases(String origin, TreeHead head) {
                        List<CaseStatement> now = List.copyOf(ended);
                        ended.clear();
                        return now;
                    }
                });
    }

    /** Checks the log up to its current head and certifies these statements. */
    ConformanceStatement certify(CaseStatement... statements) {
        ended.addAll(List.of(statements));
        TreeHead head = log.store().head();
        attestor.attest(head, new TiledLogClient(new BoundedHttpClient(), log.address()).viewAt(head.size()));
        return attestor.latestStatement().orElseThrow();
    }

    CaseStatement statement(String caseName, long first, long last, String verdict) {
        return statement(log.store().head(), caseName, first, last, verdict);
    }

    CaseStatement statement(TreeHead head, String caseName, long first, long last, String verdict) {
        return new CaseStatement(
                caseName,
                "{\"case\":\"" + caseName + "\",\"deviations\":[],\"first\":" + first + ",\"last\":" + last
                        + ",\"model\":\"hash\",\"notJudged\":[],\"origin\":\""
                        + log.key.verifierKey().name() + "\",\"process\":\"est\",\"root\":\""
                        + head.root().base64() + "\",\"size\":" + head.size()
                        + ",\"steps\":3,\"type\":\"case-certificate\",\"v\":1,\"verdict\":\"" + verdict
                        + "\",\"version\":3}");
    }

    /** Signs the statement without checking it. */
    CaseCertificateNote sign(CaseStatement statement, Instant at) throws MalformedTextException {
        return sign(key, statement, at);
    }

    static CaseCertificateNote sign(FileSigningKey key, CaseStatement statement, Instant at)
            throws MalformedTextException {
        String text = CaseCertificateNote.text(at, statement.json());
        SignedNote.Signature line = new SignedNote.Signature(
                key.name(),
                new VerifierKey(key.name(), key.publicKey()).keyId(),
                key.sign(text.getBytes(StandardCharsets.UTF_8)));
        return CaseCertificateNote.parse(new SignedNote(text, List.of(line)).render());
    }

    @Override
    public void close() {
        witness.close();
    }
}

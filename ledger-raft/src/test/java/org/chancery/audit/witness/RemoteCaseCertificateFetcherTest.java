package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.ConformanceStatementFactory;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.audit.conformance.FindingFingerprint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.FakeLogServer;
import org.chancery.ledger.witness.HttpWitnessClient;
import org.chancery.ledger.witness.TiledLogClient;
import org.chancery.ledger.witness.Witness;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a remote certificate is accepted only if its witness signed it for this case of this log. */
class RemoteCaseCertificateFetcherTest {

    private static final String ORIGIN = "chancery.example/main";
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

    @TempDir
    private Path temp;

    private FakeLogServer log;
    private CertifyingWitnessFixture court;
    private RemoteCaseCertificateFetcher remote;
    private Optional<CaseCertificateNote> known = Optional.empty();
    private Optional<RemoteCaseCertificateFetcher.CaseRange> own = Optional.empty();
    private ConformanceStatement conformance;
    private long last = 3;
    private TreeHead atThree;

    /** Entries 0, 2 and 3 belong to case c; entries 1 and 4 belong to case d. */
    @BeforeEach
    void start() throws IOException {
        log = FakeLogServer.start(temp, ORIGIN);
        for (String name : List.of("c", "d", "c", "c", "d")) {
            log.appendAndPublish("{\"case\":\"" + name + "\",\"v\":3}");
            atThree = log.store().head().size() == 3 ? log.store().head() : atThree;
        }
        court = new CertifyingWitnessFixture(temp.resolve("court"), log);
        remote = new RemoteCaseCertificateFetcher(
                ORIGIN, new HttpWitnessClient(new BoundedHttpClient(), log.address(), court.witness.key()));
        conformance = court.certify();
    }

    @AfterEach
    void stop() {
        court.close();
        log.close();
    }

    private Optional<CaseCertificateNote> fetch() throws RemoteWitnessException, IOException {
        PublishedLog published = new PublishedLog(
                log.store().head(),
                new TiledLogClient(new BoundedHttpClient(), log.address())
                        .viewAt(log.store().head().size()));
        return remote.fetch("c", last, List.of(court.witness.attestationKey()), known, own, conformance, published);
    }

    private void serve(String text) {
        log.overrides.put(
                "/" + Witness.originHash(ORIGIN) + "/certificates/" + CaseCertificateStore.hash("c"),
                text.getBytes(StandardCharsets.UTF_8));
    }

    private void serve(CaseCertificateNote certificate) {
        serve(certificate.note().render());
    }

    private void signAndServe(CaseStatement statement) throws Exception {
        serve(court.sign(statement, NOON));
    }

    private void assertRejected(String reason) {
        assertRejected(this::fetch, reason);
    }

    private static void assertRejected(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOf(RemoteWitnessException.class).hasMessageContaining(reason);
    }

    private CaseStatement genuine() {
        return court.statement("c", 0, 3, "followed");
    }

    @Test
    void validCertificateCounts() throws Exception {
        assertThat(fetch()).as("none yet").isEmpty();
        signAndServe(genuine());
        assertThat(fetch().orElseThrow().at()).isEqualTo(NOON);
        known = fetch();
        own = fetch().map(RemoteCaseCertificateFetcher.CaseRange::of);
        assertThat(fetch()).as("as before, and as here").isPresent();
    }

    @Test
    void forgedCertificateDoesNotCount() throws Exception {
        String text =
                court.sign(court.statement("c", 0, 3, "deviated"), NOON).note().render();
        serve(text.replace("\"deviated\"", "\"followed\""));
        assertRejected("signature is invalid");
        FileSigningKey attacker =
                FileSigningKey.open(temp.resolve("thief.p12"), "lawfulness", "thief.example/lawfulness");
        serve(CertifyingWitnessFixture.sign(attacker, genuine(), NOON));
        assertRejected("signed by thief.example/lawfulness, not by the key that is trusted for it");
        serve("<html>moved</html>\n");
        assertRejected("not a certificate");
        serve("x".repeat(RemoteCaseCertificateFetcher.MAX_BYTES + 1));
        assertRejected("more than");
    }

    @Test
    void certificateForAnotherCaseDoesNotCount() throws Exception {
        signAndServe(court.statement("d", 1, 4, "followed"));
        assertRejected("certificate of another case");
        signAndServe(court.statement("c", 1, 3, "followed"));
        assertRejected("names entry 2, which is not of this case");
        signAndServe(court.statement("c", 0, 4, "followed"));
        assertRejected("names entry 5, which is not of this case");
        signAndServe(court.statement("c", 3, 0, "followed"));
        assertRejected("entries that its tree does not hold");
        signAndServe(court.statement(atThree, "c", 0, 3, "followed"));
        assertRejected("entries that its tree does not hold");
    }

    @Test
    void certificateForAnotherLogDoesNotCount() throws Exception {
        signAndServe(court.statement(new TreeHead(5, new Hash(new byte[32])), "c", 0, 3, "followed"));
        assertRejected("another history of this log");
        signAndServe(court.statement(new TreeHead(9, new Hash(new byte[32])), "c", 0, 3, "followed"));
        assertRejected("covers 9 entries, more than are cosigned here");
        CaseStatement elsewhere = genuine();
        signAndServe(new CaseStatement("c", elsewhere.json().replace(ORIGIN, "other.example/main")));
        assertRejected("certificate of another case");
    }

    /** A certificate that omits the case's last entry or names another model does not describe this log. */
    @Test
    void certificateThatContradictsLocalWitnessesDoesNotCount() throws Exception {
        own = Optional.of(RemoteCaseCertificateFetcher.CaseRange.of(court.sign(genuine(), NOON)));
        signAndServe(court.statement("c", 0, 2, "followed"));
        assertRejected("other entries, or another model");
        signAndServe(new CaseStatement("c", genuine().json().replace("\"hash\"", "\"other\"")));
        assertRejected("other entries, or another model");
        signAndServe(genuine());
        assertThat(fetch()).isPresent();
    }

    /** This is detected even without a local witness. */
    @Test
    void certificateWithoutTheCasesEndDoesNotCount() throws Exception {
        signAndServe(court.statement("c", 0, 2, "followed"));
        assertRejected("leaves out the case's last entry, 4");
        signAndServe(court.statement(atThree, "c", 0, 2, "followed"));
        assertThat(fetch()).as("it was judged as far as there").isPresent();
    }

    private CaseStatement recordedStatement(String deviations, String recorded) {
        return new CaseStatement(
                "c",
                court.statement("c", 0, 5, "recorded")
                        .json()
                        .replace("\"deviations\":[]", "\"deviations\":[" + deviations + "]")
                        .replace("\"root\"", "\"recorded\":[" + recorded + "],\"root\""));
    }

    private static String findingJson(long leaf, String code, String details) {
        return "{\"code\":\"" + code + "\",\"details\":{" + details + "},\"element\":\"T\",\"leaf\":" + leaf
                + ",\"reason\":\"no\",\"step\":0}";
    }

    private ConformanceStatement statementWith(ConformanceFinding... findings) {
        return ConformanceStatementFactory.create(
                CertifyingWitnessFixture.NAME,
                court.witness.attestationKey().text(),
                log.store().head(),
                NOON,
                List.of(findings),
                "a note");
    }

    /** A "recorded" verdict must list every deviation, and the recording of each. */
    @Test
    void recordedCaseIsOneWhoseEveryStatedDeviationIsRecorded() throws Exception {
        log.appendAndPublish("{\"case\":\"c\",\"v\":3}");
        ConformanceFinding atTwo = new ConformanceFinding.Deviation("c", 2, "T", "no");
        ConformanceFinding atThree = new ConformanceFinding.Deviation("c", 3, "T", "no");
        ConformanceFinding elsewhere = new ConformanceFinding.Unchecked(1, "x");
        conformance = statementWith(atTwo, atThree, elsewhere, new ConformanceFinding.Unchecked(5, "x"));
        last = 5;
        String two = findingJson(2, "skipped", "");
        String three = findingJson(3, "skipped", "");
        String mark = "\"mark\":\"" + FindingFingerprint.of(0, Map.of()) + "\",";
        String ofTwo = findingJson(5, "deviation-recorded", mark + "\"of\":\"2\",\"what\":\"skipped\"");
        String ofThree = findingJson(5, "deviation-recorded", mark + "\"of\":\"3\",\"what\":\"skipped\"");
        signAndServe(recordedStatement("", ""));
        assertRejected("its own findings do not");
        signAndServe(recordedStatement(two + "," + three, ofTwo));
        assertRejected("its own findings do not");
        signAndServe(recordedStatement(two, ofTwo));
        assertRejected("lists a deviation that the certificate leaves out");
        signAndServe(recordedStatement(two + "," + three, ofTwo + "," + ofThree));
        assertRejected("could not check entry 6");
        conformance = statementWith(atTwo, atThree, elsewhere);
        assertThat(fetch()).isPresent();
    }

    @Test
    void certificateThatContradictsItsStatementDoesNotCount() throws Exception {
        court.findings.add(new ConformanceFinding.Deviation("c", 5, "T", "no"));
        log.appendAndPublish("{\"case\":\"c\",\"v\":3}");
        conformance = court.certify();
        last = 5;
        signAndServe(court.statement("c", 0, 5, "followed"));
        assertRejected("its own statement lists a deviation");
        signAndServe(court.statement("c", 0, 5, "deviated"));
        assertThat(fetch()).isPresent();
    }

    @Test
    void olderCertificateDoesNotRevokeANewerOne() throws Exception {
        known = Optional.of(court.sign(court.statement("c", 0, 3, "deviated"), NOON.plusSeconds(1)));
        signAndServe(genuine());
        assertRejected("older certificate of the case than before");
    }

    @Test
    void keyThatIsNotTrustedAnyMoreCountsNoMore() throws Exception {
        signAndServe(genuine());
        VerifierKey other = log.key.verifierKey();
        PublishedLog published = new PublishedLog(
                log.store().head(), new TiledLogClient(new BoundedHttpClient(), log.address()).viewAt(5));
        assertRejected(
                () -> remote.fetch("c", last, List.of(other), known, own, conformance, published),
                "signed by " + CertifyingWitnessFixture.NAME);
    }
}

package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a witness's rejected certificate affects the certificates accepted earlier. */
class CertificateRetractionTest {

    private static final String ORIGIN = "chancery.example/main";
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");

    @TempDir
    private Path temp;

    private FileSigningKey court;
    private FileSigningKey audit;
    private FileSigningKey untrusted;

    @BeforeEach
    void createKeys() {
        court = key("court");
        audit = key("audit");
        untrusted = key("stranger");
    }

    private FileSigningKey key(String name) {
        return FileSigningKey.open(
                temp.resolve(name + ".p12"), ConformanceWitness.CONFORMANCE_ROLE, name + ".example/w/lawfulness");
    }

    private static CaseCertificateNote sign(FileSigningKey key, String caseName, String verdict, int seconds)
            throws MalformedTextException {
        String json = "{\"case\":\"" + caseName + "\",\"deviations\":[],\"first\":0,\"last\":3,\"notJudged\":[],"
                + "\"origin\":\"" + ORIGIN + "\",\"root\":\"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\","
                + "\"size\":4,\"steps\":3,\"type\":\"case-certificate\",\"v\":1,\"verdict\":\"" + verdict + "\"}";
        return CertifyingWitnessFixture.sign(key, new CaseStatement(caseName, json), NOON.plusSeconds(seconds));
    }

    private CertificationPolicy policy(int needed) {
        return new CertificationPolicy(
                ORIGIN,
                Map.of(
                        "court", new VerifierKey(court.name(), court.publicKey()),
                        "audit", new VerifierKey(audit.name(), audit.publicKey())),
                needed);
    }

    private CertificationStatus evaluate(int needed, CaseCertificateNote... rejected) throws MalformedTextException {
        return policy(needed).evaluate("c", 3, acceptedCertificates(), List.of(rejected));
    }

    private List<CaseCertificateNote> acceptedCertificates() throws MalformedTextException {
        return List.of(sign(court, "c", "followed", 0), sign(audit, "c", "followed", 1));
    }

    @Test
    void newerCertificateRevokesOnlyItsOwnSigners() throws MalformedTextException {
        assertThat(evaluate(2).isCertified()).isTrue();
        CaseCertificateNote newer = sign(court, "c", "followed", 2);
        CertificationStatus all = evaluate(2, newer);
        assertThat(all.isCertified()).isFalse();
        assertThat(all.isDisputed()).isFalse();
        assertThat(all.signatures()).as("both facts are told").hasSize(2);
        assertThat(all.findRetraction("court").orElseThrow().at()).isEqualTo(newer.at());
        assertThat(all.findRetraction("audit")).isEmpty();
        assertThat(evaluate(1, newer).since()).as("the other one's").contains(NOON.plusSeconds(1));
        assertThat(policy(1).countedCertificates("c", 3, acceptedCertificates(), List.of(newer)))
                .singleElement()
                .satisfies(
                        one -> assertThat(one.isSignedBy(policy(1).witnessKeys().get("audit")))
                                .isTrue());
    }

    @Test
    void olderOrUnrelatedCertificateRevokesNothing() throws MalformedTextException {
        for (CaseCertificateNote rejected : List.of(
                sign(court, "c", "deviated", -1),
                sign(court, "c", "deviated", 0),
                sign(untrusted, "c", "deviated", 2),
                sign(court, "d", "deviated", 2))) {
            assertThat(evaluate(2, rejected).isCertified()).isTrue();
            assertThat(policy(2).countedCertificates("c", 3, acceptedCertificates(), List.of(rejected)))
                    .hasSize(2);
        }
    }

    /** A reported deviation cannot be outvoted, even if it concerns entries that this node does not show. */
    @Test
    void deviationInARejectedCertificateIsStillReported() throws MalformedTextException {
        CertificationStatus status = evaluate(1, sign(court, "c", "deviated", 2));
        assertThat(status.isCertified()).isFalse();
        assertThat(status.isDisputed()).isTrue();
        CertificationStatus alone = policy(1)
                .evaluate("c", 3, List.of(sign(audit, "c", "followed", 1)), List.of(sign(court, "c", "deviated", 2)));
        assertThat(alone.isDisputed()).isTrue();
        assertThat(alone.isCertified()).isFalse();
        assertThat(alone.missing()).containsExactly("court");
    }
}

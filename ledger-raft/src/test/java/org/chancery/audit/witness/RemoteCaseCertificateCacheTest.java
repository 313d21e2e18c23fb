package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.CosignatureCollector;
import org.chancery.ledger.witness.FakeLogServer;
import org.chancery.ledger.witness.HttpWitnessClient;
import org.chancery.ledger.witness.LogView;
import org.chancery.ledger.witness.TiledLogClient;
import org.chancery.ledger.witness.Witness;
import org.chancery.ledger.witness.WitnessServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node fetches the certificates its policy requires from a remote witness, and stores valid ones. */
class RemoteCaseCertificateCacheTest {

    private static final String ORIGIN = "chancery.example/main";

    @TempDir
    private Path temp;

    private FakeLogServer log;
    private CertifyingWitnessFixture court;
    private WitnessServer server;

    @BeforeEach
    void start() throws IOException {
        log = FakeLogServer.start(temp, ORIGIN);
        log.appendAndPublish("{\"case\":\"c\",\"v\":3}");
        court = new CertifyingWitnessFixture(temp.resolve("court"), log);
        server = WitnessServer.start(court.witness, new InetSocketAddress("127.0.0.1", 0));
        Files.writeString(
                temp.resolve("certification.policy"),
                "log " + ORIGIN + "\njudge court "
                        + court.witness.attestationKey().text() + "\nneeded 1\n");
    }

    @AfterEach
    void stop() {
        server.close();
        court.close();
        log.close();
    }

    private HttpWitnessClient remote() {
        return new HttpWitnessClient(
                new BoundedHttpClient(), URI.create("http://127.0.0.1:" + server.port()), court.witness.key());
    }

    /** Starts a node without local witnesses. */
    private ConformanceCollector startNode() {
        Path keys = temp.resolve("certification.policy");
        HttpWitnessClient remote = remote();
        ConformanceCollector node = new ConformanceCollector(
                ORIGIN,
                List.of(remote),
                List.of(),
                own -> CertificationPolicyFile.open(keys, ORIGIN, own, true),
                Optional.of(new RemoteConformancePoller(
                        ORIGIN, List.of(remote), keys, temp.resolve("kept"), Duration.ofMillis(20))),
                CosignatureCollector.MIN_INTERVAL);
        node.start();
        node.startChecking(() -> (leaf, record) -> List.of());
        node.offer(
                log.published(),
                new TiledLogClient(new BoundedHttpClient(), log.address())
                        .viewAt(log.store().head().size()));
        return node;
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(end);
            Thread.sleep(10);
        }
    }

    @Test
    void certificationNeedsTheRemoteSignature() throws Exception {
        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0)
                    .reasons()
                    .getOrDefault("court", "")
                    .contains("issued no statement"));
            assertThat(node.certificationStatus("c", 0).isCertified()).isFalse();
            assertThat(node.certificationStatus("c", 0).missing()).containsExactly("court");
            assertThat(node.certificates("c", 0)).isEmpty();
            court.certify(court.statement("c", 0, 0, "followed"));
            await(() -> node.certificationStatus("c", 0).isCertified());
            CertificationStatus certified = node.certificationStatus("c", 0);
            assertThat(certified.signatures())
                    .singleElement()
                    .satisfies(one -> assertThat(one.witness()).isEqualTo("court"));
            List<CaseCertificateNote> file = CaseCertificateNote.parseFile(
                    node.certificates("c", 0).orElseThrow().getBytes(StandardCharsets.UTF_8));
            assertThat(file)
                    .singleElement()
                    .satisfies(one -> assertThat(one.isSignedBy(court.witness.attestationKey()))
                            .isTrue());
            assertThat(certified.since()).contains(file.getFirst().at());
        }
    }

    /** Accepted certificates survive a restart and a witness outage. Lost ones are fetched again. */
    @Test
    void certificationSurvivesARestart() throws Exception {
        court.certify(court.statement("c", 0, 0, "followed"));
        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0).isCertified());
        }
        int port = server.port();
        server.close();
        try (ConformanceCollector node = startNode()) {
            assertThat(node.certificationStatus("c", 0).isCertified()).isTrue();
        }
        StoredCertificates.replace(temp.resolve("kept"), "\"steps\":3", "\"steps\":4");
        server = WitnessServer.start(court.witness, new InetSocketAddress("127.0.0.1", port));
        try (ConformanceCollector node = startNode()) {
            assertThat(node.certificationStatus("c", 0).isCertified())
                    .as("altered on the disk")
                    .isFalse();
            await(() -> node.certificationStatus("c", 0).isCertified());
        }
    }

    @Test
    void damagedCertificateFileIsReplaced() throws Exception {
        court.certify(court.statement("c", 0, 0, "followed"));
        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0).isCertified());
        }

        try (Stream<Path> files = Files.walk(temp.resolve("kept"))) {
            Files.write(
                    files.filter(file -> file.endsWith(CaseCertificateStore.FILE))
                            .findFirst()
                            .orElseThrow(),
                    new byte[8_192]);
        }

        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0).isCertified());
        }
    }

    private LogView view() {
        return new TiledLogClient(new BoundedHttpClient(), log.address())
                .viewAt(log.store().head().size());
    }

    /** A witness that contradicts its certificate retracts it until it certifies again, even across restarts. */
    @Test
    void newerInvalidCertificateRevokesTheOlderOne() throws Exception {
        court.certify(court.statement("c", 0, 0, "followed"));
        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0).isCertified());
            log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
            court.certify(court.statement("c", 1, 1, "followed"));
            node.offer(log.published(), view());
            await(() -> !node.certificationStatus("c", 0).isCertified());
            CertificationStatus certification = node.certificationStatus("c", 0);
            assertThat(certification.signatures()).as("what it signed first").hasSize(1);
            assertThat(certification.findRetraction("court").orElseThrow().at())
                    .isAfter(certification.signatures().getFirst().at());
            await(() -> node.certificationStatus("c", 0)
                    .reasons()
                    .getOrDefault("court", "")
                    .contains("names entry 2, which is not of this case"));
            assertThat(node.certificates("c", 0)).isEmpty();
        }
        int port = server.port();
        server.close();
        try (ConformanceCollector node = startNode()) {
            assertThat(node.certificationStatus("c", 0).isCertified()).isFalse();
            assertThat(node.certificationStatus("c", 0).findRetraction("court")).isPresent();
        }
        server = WitnessServer.start(court.witness, new InetSocketAddress("127.0.0.1", port));
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        court.certify(court.statement("c", 0, 0, "followed"));
        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0).isCertified());
        }
    }

    private void serveStatement(ConformanceStatement statement) {
        String path = "/" + Witness.originHash(ORIGIN) + "/lawfulness";
        log.overrides.put(
                path + "/" + statement.findingsDigest().hex(),
                statement.findingsText().getBytes(StandardCharsets.UTF_8));
        log.overrides.put(path, statement.note().getBytes(StandardCharsets.UTF_8));
    }

    /** Older certificates can be fetched before the witness's checker has caught up. */
    @Test
    void certificatesAreFetchedWhileTheCheckerRereadsTheLog() throws Exception {
        ConformanceStatement early = court.certify();
        log.appendAndPublish("{\"case\":\"c\",\"v\":3}");
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        serveStatement(court.certify());
        HttpWitnessClient witness = new HttpWitnessClient(new BoundedHttpClient(), log.address(), court.witness.key());
        try (RemoteConformancePoller poller = new RemoteConformancePoller(
                ORIGIN,
                List.of(witness),
                temp.resolve("certification.policy"),
                temp.resolve("kept"),
                Duration.ofMillis(20))) {
            poller.onCosigned(log.store().head(), view());
            await(() -> !poller.latestStatements().isEmpty());
            serveStatement(early);
            await(() -> poller.failure(CertifyingWitnessFixture.NAME)
                    .filter(failure -> failure.reason().contains("older statement"))
                    .isPresent());
            serve(court.sign(court.statement("c", 0, 1, "followed"), early.at()));
            await(() -> !poller.certificates("c", 1).isEmpty());
            log.statuses.put("/" + Witness.originHash(ORIGIN) + "/lawfulness", 500);
            await(() -> poller.failure(CertifyingWitnessFixture.NAME)
                    .filter(failure -> failure.reason().contains("returned 500"))
                    .isPresent());
            serve(court.sign(court.statement("d", 2, 2, "followed"), early.at()));
            await(() -> !poller.certificates("d", 2).isEmpty());
            assertThat(poller.latestStatements().getFirst().head().size()).isEqualTo(3);
        }
    }

    /** Cases that ended before a restart are not announced again, but are fetched even if no user views them. */
    @Test
    void certificatesMissedBeforeARestartAreFetched() throws Exception {
        ConformanceStatement statement = court.certify(court.statement("c", 0, 0, "followed"));
        FileSigningKey key = FileSigningKey.open(
                temp.resolve("own.p12"), ConformanceWitness.CONFORMANCE_ROLE, "w.example/lawfulness");
        CaseCertificateIssuer own = new CaseCertificateIssuer(temp.resolve("own"), key, Clock.systemUTC());
        own.sign(List.of(court.statement("c", 0, 0, "followed")));

        CaseCertificateStore stored = new CaseCertificateStore(temp.resolve("others"));
        RemoteCaseCertificateCache others = new RemoteCaseCertificateCache(ORIGIN, remote(), stored);
        others.backfillFrom(own);
        TreeHead head = log.store().head();
        PublishedLog published =
                new PublishedLog(head, new TiledLogClient(new BoundedHttpClient(), log.address()).viewAt(head.size()));
        for (int round = 0; round < 32 && stored.find("c").isEmpty(); round++) {
            others.poll(List.of(court.witness.attestationKey()), statement, published);
        }
        assertThat(stored.find("c").orElseThrow().isSignedBy(court.witness.attestationKey()))
                .isTrue();
    }

    private void serve(CaseCertificateNote certificate) {
        log.overrides.put(
                path(certificate.caseName()), certificate.note().render().getBytes(StandardCharsets.UTF_8));
    }

    /** The policy is reloaded, so a removed witness stops counting immediately. */
    @Test
    void witnessRemovedFromThePolicyNoLongerCounts() throws Exception {
        court.certify(court.statement("c", 0, 0, "followed"));
        try (ConformanceCollector node = startNode()) {
            await(() -> node.certificationStatus("c", 0).isCertified());
            Path policy = temp.resolve("certification.policy");
            String before = Files.readString(policy);
            Files.writeString(policy, "log " + ORIGIN + "\nneeded 1\n");
            assertThat(node.certificationStatus("c", 0).isCertified()).isFalse();
            assertThat(node.certificationStatus("c", 0).policyError())
                    .hasValueSatisfying(reason -> assertThat(reason).contains("certification.policy cannot be used"));
            Files.writeString(policy, before);
            await(() -> node.certificationStatus("c", 0).isCertified());
        }
    }

    private Optional<CaseCertificateNote> runRounds(
            RemoteCaseCertificateCache certificates, ConformanceStatement statement, int rounds)
            throws RemoteWitnessException {
        PublishedLog published = new PublishedLog(
                log.store().head(),
                new TiledLogClient(new BoundedHttpClient(), log.address())
                        .viewAt(log.store().head().size()));
        for (int i = 0; i < rounds; i++) {
            certificates.poll(List.of(court.witness.attestationKey()), statement, published);
        }
        return certificates.find("c");
    }

    private RemoteCaseCertificateCache createCache(URI address) {
        return createCache(address, "kept");
    }

    private RemoteCaseCertificateCache createCache(URI address, String directory) {
        return new RemoteCaseCertificateCache(
                ORIGIN,
                new HttpWitnessClient(new BoundedHttpClient(), address, court.witness.key()),
                new CaseCertificateStore(temp.resolve(directory)));
    }

    /** Missing certificates are requested with backoff, and only for entries that the witness has checked. */
    @Test
    void missingCertificateIsRetriedWithBackoff() throws Exception {
        RemoteCaseCertificateCache certificates = createCache(log.address());
        ConformanceStatement statement = court.certify();
        certificates.onLocalCertificate(court.sign(court.statement("c", 0, 0, "followed"), statement.at()));
        certificates.onCaseViewed("later", 1);
        assertThat(runRounds(certificates, statement, 31)).isEmpty();
        String path = "/" + Witness.originHash(ORIGIN) + "/certificates/" + CaseCertificateStore.hash("c");
        assertThat(log.requestedPaths.stream().filter(path::equals))
                .as("in rounds 1, 2, 4, 8, 16")
                .hasSize(5);
        assertThat(log.requestedPaths.stream()
                        .filter(requested -> requested.contains("/certificates/") && !requested.equals(path)))
                .as("it has judged one entry")
                .isEmpty();
    }

    /** A replaced certificate is fetched once a user views the case. */
    @Test
    void replacedCertificateIsFetchedAgain() throws Exception {
        RemoteCaseCertificateCache certificates = createCache(remote().prefix());
        ConformanceStatement statement = court.certify(court.statement("c", 0, 0, "followed"));
        certificates.onCaseViewed("c", 0);
        assertThat(runRounds(certificates, statement, 1).orElseThrow().verdict())
                .isEqualTo(CertificationStatus.Verdict.FOLLOWED);
        log.appendAndPublish("{\"case\":\"c\",\"v\":3}");
        ConformanceStatement more = court.certify(court.statement("c", 0, 1, "deviated"));
        certificates.onCaseViewed("c", 0);
        assertThat(runRounds(certificates, more, 1).orElseThrow().verdict())
                .as("it was asked a moment ago")
                .isEqualTo(CertificationStatus.Verdict.FOLLOWED);
        runRounds(certificates, more, 3);
        certificates.onCaseViewed("c", 0);
        assertThat(runRounds(certificates, more, 1).orElseThrow().verdict())
                .isEqualTo(CertificationStatus.Verdict.DEVIATED);
    }

    /** An invalid certificate is reported for its own case and does not block other cases. */
    @Test
    void rejectionIsReportedAndOtherCasesAreFetched() throws Exception {
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        ConformanceStatement statement =
                court.certify(court.statement("c", 1, 1, "followed"), court.statement("d", 1, 1, "followed"));
        RemoteCaseCertificateCache certificates = createCache(remote().prefix());
        certificates.onCaseViewed("c", 0);
        certificates.onCaseViewed("d", 1);
        assertThat(runRounds(certificates, statement, 1)).isEmpty();
        assertThat(certificates.rejectionReason("c"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("names entry 2, which is not of this case"));
        assertThat(certificates.find("d")).isPresent();
        assertThat(certificates.rejectionReason("d")).isEmpty();
    }

    private String path(String caseName) {
        return "/" + Witness.originHash(ORIGIN) + "/certificates/" + CaseCertificateStore.hash(caseName);
    }

    private ConformanceStatement serveCertificate(String caseName) throws Exception {
        ConformanceStatement statement = court.certify();
        CaseCertificateNote certificate = court.sign(court.statement(caseName, 1, 1, "followed"), statement.at());
        log.overrides.put(path(caseName), certificate.note().render().getBytes(StandardCharsets.UTF_8));
        return statement;
    }

    /** A bad response for one case does not affect the others. */
    @Test
    void unusableResponseDoesNotBlockOtherCases() throws Exception {
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        ConformanceStatement statement = serveCertificate("d");
        for (int status : new int[] {200, 500}) {
            log.statuses.put(path("c"), status);
            log.overrides.put(path("c"), new byte[status == 200 ? RemoteCaseCertificateFetcher.MAX_BYTES + 1 : 1]);
            RemoteCaseCertificateCache certificates = createCache(log.address(), "kept-" + status);
            certificates.onCaseViewed("c", 0);
            certificates.onCaseViewed("d", 1);
            assertThat(runRounds(certificates, statement, 1)).isEmpty();
            assertThat(certificates.find("d")).isPresent();
            assertThat(certificates.rejectionReason("c"))
                    .hasValueSatisfying(reason -> assertThat(reason)
                            .contains("cannot be fetched")
                            .contains(status == 200 ? "more than" : "500"));
            log.requestedPaths.clear();
            assertThat(runRounds(certificates, statement, 2)).isEmpty();
            assertThat(log.requestedPaths.stream().filter(path("c")::equals))
                    .as("in rounds 2 and 4")
                    .hasSize(1);
        }
    }

    /** No response or a rate limit ends the round. The next round starts with a different case. */
    @Test
    void nextScanStartsWithAnotherCase() throws Exception {
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        ConformanceStatement statement = serveCertificate("d");
        for (int status : new int[] {FakeLogServer.DISCONNECT, 429}) {
            log.statuses.put(path("c"), status);
            RemoteCaseCertificateCache certificates = createCache(log.address(), "kept-" + status);
            certificates.onCaseViewed("c", 0);
            certificates.onCaseViewed("d", 1);
            assertThatThrownBy(() -> runRounds(certificates, statement, 1)).isInstanceOf(RemoteWitnessException.class);
            assertThat(certificates.find("d")).isEmpty();
            assertThatThrownBy(() -> runRounds(certificates, statement, 1)).isInstanceOf(RemoteWitnessException.class);
            assertThat(certificates.find("d")).isPresent();
        }
    }

    @Test
    void keepsTheCertificatesReceivedBeforeARoundFails() throws Exception {
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        ConformanceStatement statement = serveCertificate("d");
        log.statuses.put(path("c"), FakeLogServer.DISCONNECT);
        RemoteCaseCertificateCache certificates = createCache(log.address());
        certificates.onLocalCertificate(court.sign(court.statement("d", 1, 1, "followed"), statement.at()));
        certificates.onLocalCertificate(court.sign(court.statement("c", 0, 0, "followed"), statement.at()));

        assertThatThrownBy(() -> runRounds(certificates, statement, 1)).isInstanceOf(RemoteWitnessException.class);

        assertThat(certificates.find("d")).isPresent();
    }

    /** A full disk is reported as a local error. */
    @Test
    void localStorageFailureIsNotBlamedOnTheWitness() throws Exception {
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        ConformanceStatement statement = serveCertificate("d");
        Files.writeString(temp.resolve("kept"), "no folder");
        RemoteCaseCertificateCache certificates = createCache(log.address());
        certificates.onCaseViewed("d", 1);
        runRounds(certificates, statement, 1);
        assertThat(certificates.rejectionReason("d"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("cannot be stored locally"));
    }

    /** Stored certificates survive a restart. Cases that a user views are fetched first. */
    @Test
    void storedCertificateIsRefreshedOnlyWhenViewed() throws Exception {
        log.appendAndPublish("{\"case\":\"d\",\"v\":3}");
        ConformanceStatement statement = serveCertificate("d");
        CaseCertificateNote own = court.sign(court.statement("d", 1, 1, "followed"), statement.at());
        RemoteCaseCertificateCache first = createCache(log.address());
        first.onLocalCertificate(own);
        runRounds(first, statement, 1);
        assertThat(first.find("d")).isPresent();
        log.requestedPaths.clear();
        RemoteCaseCertificateCache again = createCache(log.address());
        again.onLocalCertificate(own);
        runRounds(again, statement, 3);
        assertThat(log.requestedPaths).doesNotContain(path("d"));
        again.onLocalCertificate(own);
        again.onLocalCertificate(court.sign(court.statement("c", 0, 0, "followed"), statement.at()));
        again.onCaseViewed("d", 1);
        runRounds(again, statement, 1);
        assertThat(log.requestedPaths.stream().filter(requested -> requested.contains("/certificates/")))
                .containsExactly(path("d"), path("c"));
    }

    @Test
    void unreachableWitnessIsSkippedUntilTheNextScan() throws Exception {
        ConformanceStatement statement = court.certify(court.statement("c", 0, 0, "followed"));
        RemoteCaseCertificateCache certificates = createCache(URI.create("http://127.0.0.1:1"));
        certificates.onCaseViewed("c", 0);
        assertThatThrownBy(() -> runRounds(certificates, statement, 1))
                .isInstanceOf(RemoteWitnessException.class)
                .hasMessageContaining("case certificates cannot be fetched");
    }
}

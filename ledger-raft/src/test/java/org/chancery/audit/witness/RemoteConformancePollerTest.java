package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.CosignatureCollector;
import org.chancery.ledger.witness.FakeLogServer;
import org.chancery.ledger.witness.ForkableLogFixture;
import org.chancery.ledger.witness.HttpWitnessClient;
import org.chancery.ledger.witness.LogView;
import org.chancery.ledger.witness.TiledLogClient;
import org.chancery.ledger.witness.Witness;
import org.chancery.ledger.witness.WitnessServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node shows a remote witness's statement only if it is signed with that witness's trusted key. */
class RemoteConformancePollerTest {

    private static final String ORIGIN = "chancery.example/main";
    private static final ConformanceFinding FINDING = new ConformanceFinding.Deviation("c", 5, "T", "no");

    @TempDir
    private Path temp;

    private Path keys;
    private FakeLogServer log;
    private Witness court;
    private WitnessServer server;
    private ConformanceAttestor attestor;
    private RemoteConformancePoller poller;
    private ConformanceCollector node;

    @BeforeEach
    void start() throws IOException {
        log = FakeLogServer.start(temp, ORIGIN);
        log.growTo(20);
        court = Witness.open(
                temp.resolve("court"), "court.example/w", List.of(log.key.verifierKey()), Clock.systemUTC());
        server = WitnessServer.start(court, new InetSocketAddress("127.0.0.1", 0));
        keys = temp.resolve("certification.policy");
        trust(court.attestationKey().text());
        node = startNode(address());
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + server.port() + "/");
    }

    private ConformanceCollector startNode(URI address) {
        HttpWitnessClient remote = new HttpWitnessClient(new BoundedHttpClient(), address, court.key());
        poller =
                new RemoteConformancePoller(ORIGIN, List.of(remote), keys, temp.resolve("kept"), Duration.ofMillis(20));
        ConformanceCollector collector = new ConformanceCollector(
                ORIGIN,
                List.of(remote),
                List.of(),
                own -> CertificationPolicyFile.open(keys, ORIGIN, own, true),
                Optional.of(poller),
                CosignatureCollector.MIN_INTERVAL);
        collector.start();
        return collector;
    }

    @AfterEach
    void stop() {
        node.close();
        server.close();
        court.close();
        log.close();
    }

    private void trust(String key) throws IOException {
        Files.writeString(keys, "log " + ORIGIN + "\njudge court " + key + "\nneeded 1\n");
    }

    /** Makes the remote witness read the log's tiles and publish its findings. */
    private void publishStatement() {
        if (attestor == null) {
            attestor = ConformanceWitness.of(court)
                    .createAttestor(ORIGIN, () -> (leaf, record) -> leaf == 5 ? List.of(FINDING) : List.of());
        }
        TreeHead head = log.store().head();
        attestor.attest(head, view(head));
    }

    private LogView view(TreeHead head) {
        return new TiledLogClient(new BoundedHttpClient(), log.address()).viewAt(head.size());
    }

    private void offerCheckpoint() {
        node.offer(log.published(), view(log.store().head()));
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(end);
            Thread.sleep(10);
        }
    }

    private WitnessStatus status() {
        return node.status().getFirst();
    }

    private boolean reportsFailure(String reason) {
        return status().checkerFailure()
                .filter(failure -> failure.reason().contains(reason))
                .isPresent();
    }

    @Test
    void statementIsShownWithItsFindingsAndRefreshed() throws Exception {
        offerCheckpoint();
        await(() -> reportsFailure("issued no statement"));
        publishStatement();
        await(() -> !node.conformanceStatements().isEmpty());
        ConformanceStatement statement = node.conformanceStatements().getFirst();
        assertThat(statement)
                .isEqualTo(ConformanceWitness.of(court).latestStatement(ORIGIN).orElseThrow());
        assertThat(statement.findings()).containsExactly(FINDING);
        await(() -> status().checkerFailure().isEmpty());
        log.growTo(30);
        offerCheckpoint();
        publishStatement();
        await(() -> node.conformanceStatements().getFirst().head().size() == 30);
    }

    /** The request times out after twenty seconds. */
    @Test
    void unresponsiveCheckerDoesNotBlockOthers() throws Exception {
        publishStatement();
        HttpWitnessClient responsive = new HttpWitnessClient(
                new BoundedHttpClient(), URI.create("http://127.0.0.1:" + server.port()), court.key());
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Witness slow = Witness.open(
                        temp.resolve("slow"), "slow.example/w", List.of(log.key.verifierKey()), Clock.systemUTC());
                RemoteConformancePoller both = new RemoteConformancePoller(
                        ORIGIN,
                        List.of(
                                new HttpWitnessClient(
                                        new BoundedHttpClient(),
                                        URI.create("http://127.0.0.1:" + silent.getLocalPort()),
                                        slow.key()),
                                responsive),
                        keys,
                        temp.resolve("both"),
                        Duration.ofMillis(20))) {
            TreeHead head = log.store().head();
            both.onCosigned(head, view(head));
            await(() -> !both.latestStatements().isEmpty());
            assertThat(both.failure("slow.example/w"))
                    .as("it is still waited for")
                    .isEmpty();
        }
    }

    /** A witness that has not responded yet must not appear to have no findings. */
    @Test
    void trustedCheckerWithoutAResponseIsReported() throws Exception {
        HttpWitnessClient witness = new HttpWitnessClient(
                new BoundedHttpClient(), URI.create("http://127.0.0.1:" + server.port()), court.key());
        try (RemoteConformancePoller waiting = new RemoteConformancePoller(
                ORIGIN, List.of(witness), keys, temp.resolve("waiting"), Duration.ofMillis(20))) {
            assertThat(waiting.failure(court.key().name()))
                    .contains(new CheckerFailure("it has not responded yet", false));
            publishStatement();
            TreeHead head = log.store().head();
            waiting.onCosigned(head, view(head));
            await(() -> waiting.failure(court.key().name()).isEmpty());
            assertThat(waiting.latestStatements()).hasSize(1);
        }
    }

    /** A witness that keeps returning the same statement would otherwise look healthy. */
    @Test
    void checkerWithAStaleStatementIsReported() throws Exception {
        publishStatement();
        offerCheckpoint();
        await(() -> !node.conformanceStatements().isEmpty());
        await(() -> status().checkerFailure().isEmpty());
        log.growTo(30);
        offerCheckpoint();
        await(() -> reportsFailure("beyond the first 20 entries"));
        assertThat(node.conformanceStatements().getFirst().head().size()).isEqualTo(20);
        publishStatement();
        await(() -> status().checkerFailure().isEmpty());
    }

    @Test
    void statementIsTrustedAsSoonAsItsKeyIsConfigured() throws Exception {
        Files.delete(keys);
        publishStatement();
        offerCheckpoint();
        await(() -> reportsFailure("add its conformance key to certification.policy"));
        assertThat(node.conformanceStatements()).isEmpty();
        trust("nonsense");
        await(() -> reportsFailure("see its line 2"));
        trust(court.attestationKey().text());
        await(() -> !node.conformanceStatements().isEmpty());
        Files.writeString(keys, "");
        await(() -> node.conformanceStatements().isEmpty());
    }

    /** The node starts without a checker key. With one, the witness would show as pending until polled. */
    @Test
    void cosignOnlyWitnessIsNotReportedAsMissing() throws Exception {
        node.close();
        Files.delete(keys);
        node = startNode(address());
        offerCheckpoint();
        await(() -> status().head().size() == 20);
        assertThat(status().checkerFailure()).isEmpty();
        publishStatement();
        await(() -> reportsFailure("add its conformance key"));
    }

    @Test
    void statementOfAnotherHistoryIsNotShown() throws Exception {
        attestor = ConformanceWitness.of(court).createAttestor(ORIGIN, () -> (leaf, record) -> List.of());
        ForkableLogFixture fork = ForkableLogFixture.create(Files.createDirectory(temp.resolve("lie")), 20)
                .fork();
        TreeHead other = fork.head(7);
        attestor.attest(other, new LogView() {
            @Override
            public long size() {
                return 7;
            }

            @Override
            public List<Hash> consistencyProof(long from, long to) {
                throw new UnsupportedOperationException("a jury reads entries only");
            }

            @Override
            public List<byte[]> entries(long from, long to) {
                return List.of(("lie " + from).getBytes(StandardCharsets.UTF_8));
            }
        });
        offerCheckpoint();
        await(() -> reportsFailure("another history of this log"));
        assertThat(node.conformanceStatements()).isEmpty();
    }

    /** Simulates a man in the middle who swaps the list, the signature or the signer. */
    @Test
    void alteredStatementIsNotShown() throws Exception {
        publishStatement();
        ConformanceStatement statement =
                ConformanceWitness.of(court).latestStatement(ORIGIN).orElseThrow();
        node.close();
        String path = "/" + Witness.originHash(ORIGIN) + "/lawfulness";
        String list = path + "/" + statement.findingsDigest().hex();
        node = startNode(log.address()); // this server returns whatever the test configures
        put(path, statement.note());
        put(list, "");
        poller.onCosigned(log.store().head(), view(log.store().head()));
        await(() -> reportsFailure("not the one that its statement was signed with"));
        log.overrides.remove(list);
        await(() -> reportsFailure("does not serve the list"));
        put(path, statement.note().replace("deviations 1", "deviations 0"));
        await(() -> reportsFailure("signature is invalid"));
        SignedNote note = SignedNote.parse(statement.note());
        SignedNote.Signature line = note.signatures().getFirst();
        put(path, new SignedNote(note.text(), List.of(new SignedNote.Signature("other", 7, line.bytes()))).render());
        await(() -> reportsFailure("signed by other"));
        put(path, "nothing\n");
        await(() -> reportsFailure("not a statement"));
        assertThat(node.conformanceStatements()).isEmpty();
        put(path, statement.note());
        put(list, statement.findingsText());
        await(() -> node.conformanceStatements().size() == 1);
    }

    private void put(String path, String text) {
        log.overrides.put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void witnessServesStatementListAndKey() throws Exception {
        publishStatement();
        ConformanceStatement statement =
                ConformanceWitness.of(court).latestStatement(ORIGIN).orElseThrow();
        BoundedHttpClient http = new BoundedHttpClient();
        String address = "http://127.0.0.1:" + server.port();
        String path = address + "/" + Witness.originHash(ORIGIN) + "/lawfulness";
        assertThat(text(http, path)).isEqualTo(statement.note());
        assertThat(text(http, path + "/" + statement.findingsDigest().hex())).isEqualTo("deviation 5 c T no\n");
        assertThat(text(http, address + "/lawfulness.vkey"))
                .isEqualTo(court.attestationKey().text() + "\n")
                .isEqualTo(Files.readString(temp.resolve("court/lawfulness.vkey")));
        for (String wrong : List.of(
                path + "/" + "0".repeat(64),
                path + "/",
                path + "/../../keys/lawfulness.p12",
                address + "/" + Witness.originHash("other") + "/lawfulness")) {
            assertThat(http.get(URI.create(wrong), 1_000).status()).as(wrong).isEqualTo(404);
        }
    }

    private static String text(BoundedHttpClient http, String address) throws IOException {
        BoundedHttpClient.Response reply = http.get(URI.create(address), 10_000);
        assertThat(reply.status()).isEqualTo(200);
        return new String(reply.body(), StandardCharsets.UTF_8);
    }
}

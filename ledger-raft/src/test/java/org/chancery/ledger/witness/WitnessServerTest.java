package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests C2SP tlog-witness over HTTP: status codes, content types, and a log that calls a remote witness. */
class WitnessServerTest {

    private static final int TIMEOUT_MILLIS = 60_000;

    @TempDir
    private Path temp;

    private final HttpClient client = HttpClient.newHttpClient();
    private ForkableLogFixture log;
    private Witness witness;
    private WitnessServer server;

    @BeforeEach
    void start() throws IOException {
        log = ForkableLogFixture.create(temp, 20);
        witness = Witness.open(temp.resolve("witness"), "w.example", List.of(log.verifierKey()), Clock.systemUTC());
        server = WitnessServer.start(witness, new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void stop() {
        server.close();
        witness.close();
    }

    @Test
    void statusesAreThoseOfTheSpecification() throws Exception {
        HttpResponse<String> cosigned = post(log.request(0, 7));
        assertThat(cosigned.statusCode()).isEqualTo(200);
        assertThat(cosigned.body()).startsWith("— w.example ").endsWith("\n");
        SignedNote note = SignedNote.parse(log.checkpoint(7).text() + "\n" + cosigned.body());
        assertThat(witness.key().verify(note)).isInstanceOf(WitnessKey.CosignatureStatus.Cosigned.class);

        HttpResponse<String> conflict = post(log.request(3, 9));
        assertThat(conflict.statusCode()).isEqualTo(409);
        assertThat(conflict.headers().firstValue("Content-Type")).contains("text/x.tlog.size");
        assertThat(conflict.body()).isEqualTo("7\n");

        assertThat(post("old".getBytes(StandardCharsets.UTF_8)).statusCode()).isEqualTo(400);
        assertThat(post(ForkableLogFixture.request(9, List.of(), log.checkpoint(8)))
                        .statusCode())
                .isEqualTo(400);
        LogSigningKeys attacker = LogSigningKeys.open(temp.resolve("thief.p12"), ForkableLogFixture.ORIGIN);
        SignedNote stolen = SignedNote.parse(
                attacker.sign(log.head(9), Clock.systemUTC().instant()).note());
        assertThat(post(ForkableLogFixture.request(7, log.proof(7, 9), stolen)).statusCode())
                .isEqualTo(403);
        LogSigningKeys other = LogSigningKeys.open(temp.resolve("other.p12"), "other.example");
        SignedNote unknown = SignedNote.parse(
                other.sign(log.head(9), Clock.systemUTC().instant()).note());
        assertThat(post(ForkableLogFixture.request(0, List.of(), unknown)).statusCode())
                .isEqualTo(404);
        assertThat(post(ForkableLogFixture.request(7, List.of(), log.checkpoint(9)))
                        .statusCode())
                .isEqualTo(422);
        HttpResponse<String> split =
                post(ForkableLogFixture.request(7, List.of(), log.fork().checkpoint(7)));
        assertThat(split.statusCode()).as("the same size with another root").isEqualTo(409);
        assertThat(split.headers().firstValue("Content-Type")).contains("text/x.tlog.size");
        assertThat(split.body()).isEqualTo("7\n");
    }

    @Test
    void whatWasCosignedLastIsServedByTheHashOfTheOrigin() throws Exception {
        String path = "/" + Witness.originHash(ForkableLogFixture.ORIGIN) + "/checkpoint";
        assertThat(get(path).statusCode()).isEqualTo(404);
        post(log.request(0, 7));
        assertThat(get(path).body())
                .isEqualTo(witness.latestCheckpoint(ForkableLogFixture.ORIGIN)
                        .orElseThrow()
                        .render());
        assertThat(get("/" + Witness.originHash("other") + "/checkpoint").statusCode())
                .isEqualTo(404);
        assertThat(get("/witness.vkey").body()).isEqualTo(witness.key().text() + "\n");
        assertThat(get("/add-checkpoint").statusCode()).isEqualTo(405);
        assertThat(get("/../witness/keys/witness.p12").statusCode()).isEqualTo(404);
    }

    @Test
    void statusNamesEachSplitView() throws Exception {
        post(log.request(0, 7));
        assertThat(get("/status").body()).contains("size 7").doesNotContain("split-view");
        post(ForkableLogFixture.request(7, List.of(), log.fork().checkpoint(7)));
        assertThat(get("/status").body())
                .contains("split-view " + ForkableLogFixture.ORIGIN + " 7-"
                        + log.fork().head(7).root().hex().substring(0, 16));
    }

    @Test
    void statusSaysSinceWhenAPeerWasNotCompared() throws Exception {
        Instant noon = Instant.parse("2026-11-24T12:00:00Z");
        URI peer = URI.create("http://peer.example");
        WitnessComparisonTracker comparisons = witness.comparisons();
        comparisons.register(List.of(peer), noon.minusSeconds(5));
        assertThat(get("/status").body()).contains("\nnot-compared http://peer.example since 2026-11-24T11:59:55Z\n");
        comparisons.record(new SplitViewDetector.Result.Consistent(peer, 7), noon);
        assertThat(get("/status").body())
                .contains("\ncompared http://peer.example entries 7 last-compared 2026-11-24T12:00:00Z");
        comparisons.record(new SplitViewDetector.Result.Unreadable(peer, "gone"), noon.plusSeconds(10));
        comparisons.record(new SplitViewDetector.Result.NoCheckpoint(peer), noon.plusSeconds(20));
        assertThat(get("/status").body())
                .contains("\nnot-compared http://peer.example since 2026-11-24T12:00:10Z"
                        + " last-compared 2026-11-24T12:00:00Z");
        comparisons.record(new SplitViewDetector.Result.Consistent(peer, 9), noon.plusSeconds(30));
        assertThat(get("/status").body()).doesNotContain("not-compared");
        comparisons.record(new SplitViewDetector.Result.Fork(peer, 9, 9), noon.plusSeconds(40));
        assertThat(get("/status").body())
                .contains("\ncontradicted http://peer.example last-compared 2026-11-24T12:00:40Z")
                .doesNotContain("\ncompared");
    }

    /** Each request costs a disk read, so requests are rate-limited per address. */
    @Test
    void certificateRequestsAreRateLimited() throws Exception {
        String path = "/" + Witness.originHash(ForkableLogFixture.ORIGIN) + "/certificates/" + "0".repeat(64);
        HttpResponse<String> response = get(path);
        assertThat(response.statusCode()).isEqualTo(404);
        for (int i = 0; i < 5_000 && response.statusCode() == 404; i++) {
            response = get(path);
        }
        assertThat(response.statusCode()).isEqualTo(429);
        assertThat(response.headers().firstValue("Retry-After")).contains("1");
        assertThat(get("/witness.vkey").statusCode()).isEqualTo(200);
    }

    @Test
    void checkpointSubmissionsAreRateLimited() throws Exception {
        int status = 0;
        for (int i = 0; i < 5_000 && status != 429; i++) {
            try (Socket socket = new Socket("127.0.0.1", server.port())) {
                socket.getOutputStream()
                        .write("POST /add-checkpoint HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                status = Integer.parseInt(
                        new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split(" ")[1]);
            }
        }
        assertThat(status).isEqualTo(429);
        assertThat(get("/witness.vkey").statusCode()).isEqualTo(200);
    }

    /**
     * The server responds as soon as the body exceeds the limit. The client stops there, because sending more could
     * legitimately reset the connection before it reads the response.
     */
    @Test
    void requestWithoutEndIsCutOff() throws Exception {
        Map<String, String> before = readWitnessFiles();
        try (Socket endless = new Socket("127.0.0.1", server.port())) {
            endless.setSoTimeout(TIMEOUT_MILLIS);
            OutputStream request = endless.getOutputStream();
            request.write("POST /add-checkpoint HTTP/1.1\r\nHost: witness\r\nContent-Length: 999999999999\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
            request.write(Arrays.copyOf(log.request(0, 7), AddCheckpointRequest.MAX_BYTES + 1));
            request.flush();
            BufferedReader response =
                    new BufferedReader(new InputStreamReader(endless.getInputStream(), StandardCharsets.UTF_8));
            assertThat(response.readLine()).startsWith("HTTP/1.1 400 ");
        }
        assertThat(readWitnessFiles()).isEqualTo(before);
        assertThat(witness.latestCheckpoint(ForkableLogFixture.ORIGIN)).isEmpty();
        assertThat(post(log.request(0, 7)).statusCode()).isEqualTo(200);
        assertThat(readWitnessFiles()).isNotEqualTo(before);
    }

    /** Returns the content of the witness's files by path. */
    private Map<String, String> readWitnessFiles() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(temp.resolve("witness"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file.toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    /** The client side: the log learns the witness's size from a 409, and accepts only that witness's line. */
    @Test
    void logUpdatesARemoteWitness() throws Exception {
        post(log.request(0, 3));
        Checkpoint checkpoint = checkpoint(9);
        try (CosignatureCollector collector = createCollector(Duration.ofHours(1))) {
            collector.offer(checkpoint, view());
            Checkpoint cosigned =
                    collector.awaitCosigned(9, Duration.ofSeconds(60)).orElseThrow();
            SignedNote note = SignedNote.parse(cosigned.note());
            assertThat(note.signatures()).hasSize(2);
            assertThat(witness.key().verify(note)).isInstanceOf(WitnessKey.CosignatureStatus.Cosigned.class);
            assertThat(collector.status().getFirst().failure()).isEmpty();

            collector.offer(checkpoint(10), view());
            assertThat(collector.awaitCosigned(10, Duration.ofSeconds(60)))
                    .as("who waits need not sit out the pause")
                    .isPresent();
        }
    }

    private CosignatureCollector createCollector(Duration interval) {
        HttpWitnessClient remote = new HttpWitnessClient(new BoundedHttpClient(), address(""), witness.key());
        return new CosignatureCollector(ForkableLogFixture.ORIGIN, List.of(remote), List.of(), interval).start();
    }

    /** Otherwise receipts would be issued under a key that may have been stolen. */
    @Test
    void cosignatureOfAnExpiredKeyIsNotShown() throws Exception {
        try (CosignatureCollector collector = createCollector(CosignatureCollector.MIN_INTERVAL)) {
            collector.setLogKeys(List.of(LogSigningKeys.open(temp.resolve("next.p12"), ForkableLogFixture.ORIGIN)
                    .verifierKey()));
            for (int size : new int[] {8, 9}) { // the second round starts after the first has finished
                collector.offer(checkpoint(size), view());
                long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
                while (collector.status().getFirst().head().size() < size) {
                    assertThat(System.nanoTime()).as("the witness has signed").isLessThan(end);
                    TimeUnit.MILLISECONDS.sleep(10);
                }
            }
            assertThat(collector.awaitCosigned(0, Duration.ZERO)).isEmpty();
        }
    }

    @Test
    void responseSignedWithAnotherKeyIsRejected() throws Exception {
        WitnessKey expected = new WitnessKey("w.example", new byte[32]);
        HttpWitnessClient remote = new HttpWitnessClient(new BoundedHttpClient(), address(""), expected);
        AddCheckpointRequest request = AddCheckpointRequest.of(0, List.of(), log.checkpoint(3));
        assertThatThrownBy(() -> remote.addCheckpoint(request))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("no signature by w.example");
        server.close();
        assertThatThrownBy(() -> remote.addCheckpoint(request)).isInstanceOf(LedgerException.Unavailable.class);
    }

    private Checkpoint checkpoint(int size) {
        SignedNote note = log.checkpoint(size);
        return new Checkpoint(
                ForkableLogFixture.ORIGIN, log.head(size), Clock.systemUTC().instant(), note.render());
    }

    private LogView view() {
        return new LogView() {
            @Override
            public long size() {
                return log.size();
            }

            @Override
            public List<Hash> consistencyProof(long from, long to) {
                return log.proof((int) from, (int) to);
            }

            @Override
            public List<byte[]> entries(long from, long to) {
                throw new UnsupportedOperationException("nobody judges here");
            }
        };
    }

    private URI address(String path) {
        return URI.create("http://127.0.0.1:" + server.port() + path);
    }

    private HttpResponse<String> post(byte[] body) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(address("/add-checkpoint")).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(address(path)).GET());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}

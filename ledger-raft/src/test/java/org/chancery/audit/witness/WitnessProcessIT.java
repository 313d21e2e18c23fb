package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.SiblingLogs;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.CheckpointPoller;
import org.chancery.ledger.witness.FakeLogServer;
import org.chancery.ledger.witness.TiledLogClient;
import org.chancery.ledger.witness.Witness;
import org.chancery.ledger.witness.WitnessServer;
import org.chancery.testkit.GoCommand;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code ./chancery witness} as a separate process, and verifies its cosignatures with third-party code. */
@Tag(Suite.INTEROP)
class WitnessProcessIT {

    private static final String ORIGIN = "chancery.example/main";
    private static final Path PROGRAM = Path.of("src/test/go/witness/main.go").toAbsolutePath();

    @TempDir
    private Path temp;

    private final List<Process> started = new ArrayList<>();
    private FakeLogServer log;

    @BeforeEach
    void serveLog() throws IOException {
        log = FakeLogServer.start(temp, ORIGIN);
        log.growTo(300);
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
        log.close();
    }

    /** Go's note package verifies the served cosignature, and the witness's state survives a kill. */
    @Test
    @Requires(Tool.GO)
    void cosignsServesAndRemembersThroughAKill() throws Exception {
        WitnessProcess first = start();
        assertThat(first.awaitLine("cosigned")).contains(ORIGIN + " at 300 entries");
        String vkey = Files.readString(temp.resolve("witness/witness.vkey")).strip();
        Outcome read = runGoVerifier(first.address, vkey);
        assertThat(read.output).isEqualTo(ORIGIN + " size 300 signed by " + ORIGIN + " and court.example/witness\n");
        System.out.print("WitnessProcessIT: Go read " + read.output);
        String foreign = log.key.verifierKey().text();
        assertThat(runGoVerifier(first.address, vkey.replace(vkey.substring(vkey.length() - 6), "AAAAA=")).code)
                .isNotZero();
        assertThat(runGoVerifier(first.address, foreign).code).isNotZero();

        first.process.destroyForcibly().waitFor();
        WitnessProcess second = start();
        assertThat(second.awaitLine("nothing new")).contains("300");
        assertThat(post(second.address, "old 7\n\n" + log.published().note())).isEqualTo(409);
    }

    @Test
    void singlePollReportsItsResultInTheExitCode() {
        String key = log.key.verifierKey().text();
        String data = temp.resolve("once").toString();
        List<String> pollOnce = List.of(
                "--demo",
                "--org",
                "w.example",
                "--log",
                log.address().toString(),
                "--data",
                data,
                "--key",
                key,
                "--once");
        assertThat(run(pollOnce).output).contains("at 300 entries");
        assertThat(run(pollOnce).code).isZero();
        log.publish(log.sign(new TreeHead(300, new Hash(new byte[32]))));
        Outcome forked = run(pollOnce);
        assertThat(forked.code).isEqualTo(1);
        assertThat(forked.output).contains("REFUSED").contains("PROOF OF A LIE");
    }

    /** A peer that cannot be compared may have seen another history, so it does not count as agreeing. */
    @Test
    void peerThatCannotBeComparedIsNoAgreement() throws Exception {
        String key = log.key.verifierKey().text();
        String data = temp.resolve("once").toString();
        List<String> pollOnce = List.of(
                "--demo",
                "--org",
                "w.example",
                "--log",
                log.address().toString(),
                "--data",
                data,
                "--key",
                key,
                "--once");
        try (Witness peer = Witness.open(
                        temp.resolve("peer"), "p.example", List.of(log.key.verifierKey()), Clock.systemUTC());
                WitnessServer server = WitnessServer.start(peer, new InetSocketAddress("127.0.0.1", 0))) {
            List<String> compare = new ArrayList<>(pollOnce);
            compare.addAll(List.of("--peer", "http://127.0.0.1:" + server.port()));
            Outcome nothing = run(compare);
            assertThat(nothing.code)
                    .as("it has cosigned nothing: " + nothing.output)
                    .isEqualTo(3);
            assertThat(nothing.output).contains("NOT COMPARED: 1 of 1 peers", "at 300 entries");
            new CheckpointPoller(new TiledLogClient(new BoundedHttpClient(), log.address()), peer).poll();
            assertThat(run(compare).code).isZero();
            log.overrides.put(
                    "/" + Witness.originHash(ORIGIN) + "/checkpoint", "garbage".getBytes(StandardCharsets.UTF_8));
            compare.addAll(List.of("--peer", log.address().toString()));
            Outcome unreadable = run(compare);
            assertThat(unreadable.code).isEqualTo(3);
            assertThat(unreadable.output)
                    .contains("NOT COMPARED: 1 of 2 peers", log.address().toString());
        }
        List<String> gone = new ArrayList<>(pollOnce);
        gone.addAll(List.of("--peer", "http://127.0.0.1:1"));
        assertThat(run(gone).code).as("unreachable").isEqualTo(3);
    }

    @Test
    void oneWitnessFollowsALogAndItsShardWithTheLogsKey() {
        String east = SiblingLogs.of(log.key.verifierKey().name(), "east");
        String note =
                log.key.forOrigin(east).sign(log.store().head(), Instant.now()).note();
        log.overrides.put("/ledgers/east/checkpoint", note.getBytes(StandardCharsets.UTF_8));
        log.overrides.put("/ledgers/west/checkpoint", note.getBytes(StandardCharsets.UTF_8));

        Outcome both = runWithShard("east");
        assertThat(both.code).as(both.output).isZero();
        assertThat(both.output)
                .contains(
                        "cosigned " + east, "cosigned " + log.key.verifierKey().name());
        assertThat(runWithShard("west").code)
                .as("one shard shown in place of another")
                .isOne();

        String main = log.key.sign(log.store().head(), Instant.now()).note();
        log.overrides.put("/ledgers/north/checkpoint", main.getBytes(StandardCharsets.UTF_8));
        Outcome hidden = runWithShard("north");
        assertThat(hidden.code).as("the main log shown in place of a shard").isOne();
        assertThat(hidden.output).contains("serves another log");
    }

    private Outcome runWithShard(String name) {
        String line = "--demo --org w --once --data %4$s --key %1$s --log %2$s --log %2$s/ledgers/%3$s";
        return run(List.of(line.formatted(log.key.verifierKey().text(), log.address(), name, temp.resolve("of-" + name))
                .split(" ")));
    }

    @Test
    void invalidConfigurationIsReportedAndPreventsStartup() {
        String data = temp.resolve("refused").toString();
        String log0 = log.address().toString();
        for (List<String> arguments : List.of(
                List.<String>of(),
                List.of("--demo", "--org", "w"),
                List.of("--log", log0, "--data", data),
                List.of("--demo", "--org", "w", "--log", log0, "--data", data),
                List.of("--demo", "--org", "w", "--log", "ftp://x", "--data", data),
                List.of("--demo", "--org", "w", "--listen", "70000", "--data", data),
                List.of("--demo", "--org", "w", "--log", log0, "--data", data, "--key", "x"),
                List.of("--demo", "--org", "w", "--log", log0, "--data", data, "--key-file", "missing"),
                List.of(
                        "--demo",
                        "--org",
                        "a b",
                        "--log",
                        log0,
                        "--data",
                        data,
                        "--key",
                        log.key.verifierKey().text()),
                List.of("--demo", "--org", "w", "--log", log0, "--interval", "0"),
                List.of("--demo", "--org", "w", "--what", "x"),
                List.of(
                        "--org",
                        "w",
                        "--log",
                        log0,
                        "--data",
                        data,
                        "--once",
                        "--key",
                        log.key.verifierKey().text()),
                List.of("--org"))) {
            Outcome outcome = run(arguments);
            assertThat(outcome.code).as(arguments.toString()).isEqualTo(2);
            assertThat(outcome.output).isNotBlank();
        }
        assertThat(run(List.of("--demo", "--org", "w", "--log", log0, "--data", data)).output)
                .contains("log.vkey");
    }

    /** Runs a witness that only cosigns. */
    static final class WitnessMain {
        public static void main(String[] arguments) {
            System.exit(execute(new PrintStream(System.out, true, StandardCharsets.UTF_8), arguments));
        }

        static int execute(PrintStream output, String... arguments) {
            return new CommandLine(new WitnessCommand(Locale.ENGLISH, output, output, Optional.empty()))
                    .setErr(new PrintWriter(output, true, StandardCharsets.UTF_8))
                    .execute(arguments);
        }
    }

    private record Outcome(int code, String output) {}

    private Outcome run(List<String> arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
        int code = WitnessMain.execute(both, arguments.toArray(String[]::new));
        return new Outcome(code, out.toString(StandardCharsets.UTF_8));
    }

    private final class WitnessProcess {
        private final Process process;
        private final BufferedReader reader;
        private final String address;

        WitnessProcess(Process process) throws IOException {
            this.process = process;
            this.reader = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
            Matcher listening = Pattern.compile("http://\\S+").matcher(awaitLine("listens on"));
            assertThat(listening.find()).isTrue();
            this.address = listening.group();
        }

        /** Reads up to the first line that contains this text. */
        String awaitLine(String text) throws IOException {
            StringBuilder read = new StringBuilder();
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                if (line.contains(text)) {
                    return line;
                }
                read.append(line).append('\n');
            }
            throw new AssertionError("no '" + text + "' in " + read);
        }
    }

    private WitnessProcess start() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Duser.language=en",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WitnessMain.class.getName(),
                        "--demo",
                        "--org",
                        "court.example/witness",
                        "--log",
                        log.address().toString(),
                        "--listen",
                        "0",
                        "--data",
                        temp.resolve("witness").toString(),
                        "--key",
                        log.key.verifierKey().text())
                .redirectErrorStream(true)
                .start();
        started.add(process);
        return new WitnessProcess(process);
    }

    private static int post(String address, String body) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(address + "/add-checkpoint"))
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private Outcome runGoVerifier(String address, String witnessKey) throws IOException, InterruptedException {
        Process process = GoCommand.of(
                        "run",
                        PROGRAM.toString(),
                        address,
                        log.key.verifierKey().text(),
                        witnessKey)
                .start();
        started.add(process);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        return new Outcome(process.exitValue(), output);
    }
}

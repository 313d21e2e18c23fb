package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.chancery.audit.attestation.ConformanceStatementFixture;
import org.chancery.ledger.verify.FakeCosigner;
import org.chancery.ledger.verify.ReceiptFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the command-line verifier trusts, and what its verdict says about that. */
class VerifyCommandTrustTest {

    private static final String BUILT_IN = ReceiptFixture.ORIGIN + "/witness-1";
    private static final String EXTERNAL = "court.example/witness";

    @TempDir
    private Path directory;

    private ReceiptFixture log;
    private String key;

    @BeforeEach
    void signOneLeafTree() throws IOException {
        log = new ReceiptFixture(directory, 1);
        key = log.key.verifierKey().text();
        Files.write(directory.resolve("r"), log.receipt(0));
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void logKeyAloneIsNeverValid() throws IOException {
        Files.writeString(directory.resolve("policy"), "log " + key + "\nquorum none\n");
        assertThat(run("r", "--key", key))
                .startsWith("1 NOT WITNESSED")
                .contains("--policy")
                .doesNotContain("business");
        assertThat(run("r", "--policy", "policy")).startsWith("1 NOT WITNESSED");
    }

    @Test
    void nothingInTheCurrentDirectoryIsTrusted() throws IOException {
        ConformanceStatementFixture sender = ConformanceStatementFixture.create(directory, "sender.example");
        Files.writeString(directory.resolve("statement"), sender.statement(1, List.of()));
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("log.vkey"), key);
        Files.writeString(
                data.resolve("certification.policy"),
                "log log.example/main\njudge a " + sender.verifierKey().text() + "\nneeded 1\n");
        assertThat(List.of(run("r"), run("statement"))).allMatch(output -> output.startsWith("2 "));
    }

    @Test
    void verdictNamesItsTrustAnchor() throws Exception {
        assertThat(verifyCosigned(0, EXTERNAL, ReceiptFixture.SIGNED))
                .startsWith("0 VALID")
                .contains("Trust anchor: --policy " + directory.resolve("policy"))
                .doesNotContain("not independent", "WARNING");
    }

    @Test
    void verdictSaysThatBuiltInWitnessesAreNotIndependent() throws Exception {
        assertThat(verifyCosigned(0, BUILT_IN, ReceiptFixture.SIGNED))
                .startsWith("0 VALID")
                .contains("not independent");
    }

    @Test
    void verdictWarnsOfARecordDatedAfterItsCheckpoint() throws Exception {
        append(1, ReceiptFixture.SIGNED.plusSeconds(599));
        append(2, Instant.parse("2031-01-01T00:00:00Z"));
        assertThat(verifyCosigned(1, EXTERNAL, ReceiptFixture.SIGNED)).doesNotContain("WARNING");
        assertThat(verifyCosigned(2, EXTERNAL, ReceiptFixture.SIGNED)).containsPattern("WARNING.*2031-01-01");
    }

    @Test
    void verdictWarnsOfACheckpointDatedAfterItsCosignatures() throws Exception {
        assertThat(verifyCosigned(0, EXTERNAL, Instant.parse("2020-01-01T00:00:00Z")))
                .containsPattern("WARNING.*2020-01-01");
    }

    private void append(int index, Instant time) {
        byte[] record = ("{\"time\":\"" + time + "\"}").getBytes(StandardCharsets.UTF_8);
        log.store.append(new UUID(8, index), 3, index, record, new byte[0]);
    }

    private String verifyCosigned(int index, String name, Instant at) throws Exception {
        FakeCosigner witness = new FakeCosigner(name);
        Files.writeString(
                directory.resolve("policy"),
                "log " + key + "\nwitness w " + witness.key().text() + "\nquorum w\n");
        String receipt = new String(log.receipt(index), StandardCharsets.UTF_8);
        Files.writeString(directory.resolve("r"), witness.cosign(receipt, at.getEpochSecond()));
        return run("r", "--policy", "policy");
    }

    /** Returns the exit code followed by the output. */
    private String run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        int code = new VerifyCommand(Locale.ENGLISH, print, print).run(directory, List.of(arguments));
        return code + " " + out.toString(StandardCharsets.UTF_8);
    }
}

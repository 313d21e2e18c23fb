package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.proof.ReceiptContents;
import org.chancery.testkit.GoCommand;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies a receipt without our verifier: extracts the C2SP tlog-proof with the documented commands and checks it with
 * Go (Debian packages golang and golang-golang-x-mod-dev).
 */
@Requires(Tool.GO)
@KeepInFastTier("I4: third-party code verifies our receipts")
class GoProofInteropIT {

    private static final String ORIGIN = "chancery.example/main";
    private static final Path PROGRAM = Path.of("src/test/go/proof/main.go").toAbsolutePath();
    private static final Path DOCUMENTATION = Path.of("../docs/how-to/verify-a-receipt.md");
    private static final int LEAVES = 1_000;

    @TempDir
    private Path temp;

    private record Outcome(int code, String output) {}

    @Test
    void goChecksTheProofThatIsCutOutOfAReceipt() throws IOException, InterruptedException {
        LogSigningKeys key = LogSigningKeys.open(temp.resolve("log.p12"), ORIGIN);
        String vkey = key.verifierKey().text();
        try (LogStore store = LogStore.open(temp.resolve("store"))) {
            for (int i = 0; i < LEAVES; i++) {
                byte[] record = ("{\"n\":" + i + ",\"note\":\"设立登记\"}").getBytes(StandardCharsets.UTF_8);
                store.append(new UUID(i, i), 1, i, record, new byte[0]);
            }
            Checkpoint signed = key.sign(store.head(), Instant.parse("2026-11-24T01:02:03Z"));
            CommittedValue value = new CommittedValue(0, "name", Optional.empty());
            for (int index : new int[] {0, 255, 256, 511, LEAVES - 1}) {
                extractProof(ReceiptContents.withValues(ReceiptFactory.of(store, index, signed), List.of(value))
                        .text());
                assertThat(runGoVerifier(vkey))
                        .isEqualTo(new Outcome(0, "entry " + index + " of " + LEAVES + " in " + ORIGIN + "\n"));
            }
        }
        Path entry = temp.resolve("entry");
        Files.writeString(entry, Files.readString(entry).replace("999", "998"));
        assertThat(runGoVerifier(vkey)).isEqualTo(new Outcome(1, "invalid transparency proof\n"));
        String foreign = LogSigningKeys.open(temp.resolve("foreign.p12"), ORIGIN)
                .verifierKey()
                .text();
        assertThat(runGoVerifier(foreign).code()).isOne();
    }

    private void extractProof(String receipt) throws IOException, InterruptedException {
        Files.writeString(temp.resolve("FILE.receipt"), receipt);
        Matcher commands =
                Pattern.compile("`(sed -n [^`]* FILE\\.receipt [^`]*)`").matcher(Files.readString(DOCUMENTATION));
        int found = 0;
        for (; commands.find(); found++) {
            assertThat(run(new ProcessBuilder("bash", "-c", commands.group(1)))).isEqualTo(new Outcome(0, ""));
        }
        assertThat(found).isEqualTo(2);
    }

    private Outcome runGoVerifier(String vkey) throws IOException, InterruptedException {
        return run(GoCommand.of("run", PROGRAM.toString(), "FILE.tlog-proof", "entry", vkey));
    }

    private Outcome run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process =
                command.directory(temp.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        return new Outcome(process.exitValue(), output.replace("exit status 1\n", ""));
    }
}

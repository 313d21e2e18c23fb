package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.chancery.audit.VerifyCommand;
import org.chancery.features.registers.RegisterFixture.Filed;
import org.chancery.ledger.verify.FakeCosigner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code chancery verify} accepts the extracts that a node issues. */
class ExtractVerificationTest {

    private static final FakeCosigner WITNESS = new FakeCosigner("audit.example/witness");

    @TempDir
    private static Path directory;

    private static RegisterFixture node;

    @BeforeAll
    static void start() throws Exception {
        node = new RegisterFixture(directory, "closed");
        Files.writeString(
                directory.resolve("log.policy"),
                "log %s\nwitness w %s\nquorum w\n"
                        .formatted(node.ledger.logKey().text(), WITNESS.key().text()));
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    @Test
    void extractShowsTheLatestVersionWithoutPersonalValues() throws Exception {
        node.file("create", "A-1", "size", 10, "street", "示例路 \"1\"", "name", "马示例", "day", "2020-01-01");
        node.file("update", "A-1", "size", "1234567890.123456789", "day", "2099-01-01");

        String extract = extract("A-1");

        assertThat(verify(0, extract))
                .startsWith("VALID EXTRACT")
                .contains("is version 2. It applies from 2099-01-01", "NOT YET IN EFFECT")
                .contains("area: 1,234,567,890.123456789", "street: 示例路 \"1\"", "owner: (personal")
                .doesNotContain("马示例");
        assertThat(verify(1, extract.replace("示例路", "示范路"))).startsWith("ALTERED");
    }

    @Test
    void extractShowsThatAnEntryIsClosed() throws Exception {
        node.file("create", "B-1", "size", 10, "day", "2020-01-01");
        node.file("close", "B-1", "day", "2021-01-01");

        assertThat(verify(0, extract("B-1"))).contains("CLOSED", "from 2021-01-01", "version 2");
    }

    @Test
    void extractShowsThatAnEntryIsAbsent() throws Exception {
        assertThat(verify(0, extract("C-1"))).contains("NO SUCH ENTRY", "\"C-1\"");
    }

    @Test
    void statusExtractFollowsTheCaseAndConfirmsItsReceipt() throws Exception {
        node.file("create", "D-1", "size", 10);
        Filed filed = node.file("pause", "D-1");
        assertThat(verify(0, statusExtract(filed))).containsPattern("is: open|still open");

        filed.completeTask();
        String extract = statusExtract(filed);

        List<String> records = node.records();
        int decision = IntStream.range(0, records.size())
                .filter(leaf -> records.get(leaf).contains("\"COMPLETED\""))
                .max()
                .orElseThrow();
        assertThat(verify(0, node.ledger.receipt(decision).text(), extract))
                .contains("NOT REVOKED", "is: completed", "in entry " + decision + " ");
    }

    private static String extract(String parcel) {
        node.engine.runBackgroundTasks();
        return node.registers().extract(REGISTRAR, PARCELS, parcel);
    }

    private static String statusExtract(Filed filed) {
        node.engine.runBackgroundTasks();
        return node.registers().statusExtract(filed.applicant(), filed.number());
    }

    /** Cosigns and verifies the files, and returns the output. */
    private static String verify(int expectedExitCode, String... files) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("--policy", "log.policy"));
        for (String file : files) {
            String cosigned = WITNESS.cosign(file, Instant.now().getEpochSecond());
            arguments.add(Files.writeString(Files.createTempFile(directory, "", ""), cosigned)
                    .toString());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = new VerifyCommand(Locale.ENGLISH, out, out).run(directory, arguments);
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(output).isEqualTo(expectedExitCode);
        return output;
    }
}

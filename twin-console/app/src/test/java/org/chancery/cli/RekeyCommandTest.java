package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RekeyCommandTest {

    @TempDir
    private Path directory;

    private record CommandResult(int code, String out, String err) {}

    private CommandResult run(Locale locale, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = CommandRun.cli(
                        locale,
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .execute(CommandRun.prepend(arguments, "rekey", "--data"));
        return new CommandResult(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Test
    @Tag(Suite.CLUSTER)
    void renewsTheKeyOfAStoppedNodeOnly() throws Exception {
        String data = directory.toString();
        assertThat(run(Locale.ENGLISH, directory.resolve("none").toString()).err)
                .contains("no data directory");
        assertThat(run(Locale.ENGLISH, data)).satisfies(result -> {
            assertThat(result.code).isEqualTo(ExitCodes.FAILED);
            assertThat(result.err).contains("no log");
        });
        LedgerNode.start(
                        new LedgerNodeConfig("chancery.local/main", directory, List.of(0, 0, 0), Duration.ofSeconds(4)))
                .close();
        byte[] before = Files.readAllBytes(directory.resolve("voter-1/keys/group.keys"));
        try (DataDirectory running = DataDirectory.acquire(directory)) {
            assertThat(run(Locale.ENGLISH, running.path().toString()).err).contains("stop it first");
        }
        assertThat(run(Locale.ENGLISH, data, "--lost", "voter-7").code).isEqualTo(ExitCodes.FAILED);
        assertThat(Files.readAllBytes(directory.resolve("voter-1/keys/group.keys")))
                .isEqualTo(before);

        CommandResult result = run(Locale.ENGLISH, data, "--lost", "voter-2");
        assertThat(result.code).as(result.err).isEqualTo(ExitCodes.OK);
        assertThat(result.out)
                .as("the log's key and those of persons lay in the same folder")
                .contains("generation", "voter-2 has a new key")
                .contains("./chancery keys stolen --since TIME", "--data " + data, "personal data keys");
        assertThat(Files.readAllLines(directory.resolve("voter-1/keys/group.keys")))
                .hasSize(1 + 2 * 3);
        assertThat(run(Locale.CHINA, data, "--lost", "voter-2").out)
                .contains("组密钥已更换", "./chancery keys stolen --since 时间");
        assertThat(run(Locale.ENGLISH, data).out).contains("generation").doesNotContain("stolen");
    }

    /** Writing the third voter's file fails after the second voter's member key has been replaced. */
    @Test
    @Tag(Suite.CLUSTER)
    void interruptedRenewalReportsItsChangesAndCanBeRepeated() throws Exception {
        String data = directory.toString();
        LedgerNode.start(
                        new LedgerNodeConfig("chancery.local/main", directory, List.of(0, 0, 0), Duration.ofSeconds(4)))
                .close();
        Path obstacle = Files.createDirectories(directory.resolve("voter-3/keys/group.keys.new/x"));
        byte[] own = Files.readAllBytes(directory.resolve("voter-2/keys/member.p12"));
        CommandResult result = run(Locale.ENGLISH, data, "--lost", "voter-2");
        assertThat(result.code).isEqualTo(RekeyCommand.INCOMPLETE);
        assertThat(result.err)
                .contains("voter-2 has a new key of its own already")
                .contains("group.keys.new")
                .contains("repeat the same command")
                .doesNotContain("voter-1 has", "Nothing was changed", "\tat ");
        assertThat(Files.readAllBytes(directory.resolve("voter-2/keys/member.p12")))
                .isNotEqualTo(own);
        assertThat(run(Locale.CHINA, data, "--lost", "voter-2").err).contains("voter-2 的自有密钥已更换");
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        result = run(Locale.ENGLISH, data, "--lost", "voter-2");
        assertThat(result.code).as(result.err).isEqualTo(ExitCodes.OK);
        byte[] keys = Files.readAllBytes(directory.resolve("voter-1/keys/group.keys"));
        assertThat(directory.resolve("voter-3/keys/group.keys")).hasBinaryContent(keys);
    }

    @Test
    void directoryOpenToOthersIsRejectedInALine() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        CommandResult result = run(Locale.ENGLISH, directory.toString());
        assertThat(result.code).isEqualTo(ExitCodes.FAILED);
        assertThat(result.err).startsWith("chancery: The data directory").hasLineCount(1);
    }
}

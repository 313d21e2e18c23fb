package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.chancery.startup.DataDirectory;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the keys command on the data directory of a stopped node. */
@Tag(Suite.CLUSTER)
class KeysCommandIT {

    private static final String ORIGIN = "chancery.local/main";

    @TempDir
    private Path directory;

    private Path data;

    @BeforeEach
    void resolveDataDirectory() {
        data = directory.resolve("data");
    }

    private record CommandResult(int code, String out, String err) {}

    private CommandResult run(Locale locale, String... subcommand) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = CommandRun.cli(
                        locale,
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .execute(CommandRun.prepend(subcommand, "keys", "--data=" + data));
        return new CommandResult(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void officerRotatesTheKeyAndTwoRecordATheft() throws Exception {
        DataDirectory.acquire(data).close();
        String first;
        try (LedgerNode quorum = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data))) {
            first = quorum.verifierKey();
        }
        String clerk = "clerk=" + directory.resolve("clerk.p12");
        String auditor = "auditor=" + directory.resolve("auditor.p12");
        StringBuilder officers = new StringBuilder();
        for (String name : List.of("clerk", "auditor")) {
            CommandResult result = run(
                    Locale.ENGLISH,
                    "officer",
                    name,
                    directory.resolve(name + ".p12").toString());
            assertThat(result.code).as(result.err).isZero();
            officers.append(result.out.lines().skip(1).findFirst().orElseThrow())
                    .append('\n');
        }
        CommandResult rejected = run(Locale.ENGLISH, "rotate", "--officer", clerk);
        assertThat(rejected.code).isEqualTo(2);
        assertThat(rejected.err).contains("The key was not changed").contains("officers.vkey");
        Files.writeString(data.resolve("officers.vkey"), officers);

        CommandResult noLine = run(Locale.ENGLISH, "rotate", "--algorithm", "sm2", "--officer", clerk);
        assertThat(noLine.code).isEqualTo(2);
        assertThat(noLine.err).contains("The key was not changed").contains("chancery.signatures.additional");
        CommandResult noToken =
                run(Locale.ENGLISH, "rotate", "--algorithm", "p-256", "--label", "log-2", "--officer", clerk);
        assertThat(noToken.err).contains("The key was not changed").contains("no token is configured");

        String sm2 = "--set=chancery.signatures.additional=sm2";
        CommandResult begun = run(Locale.ENGLISH, "add-algorithm", "--algorithm", "sm2", "--officer", clerk, sm2);
        assertThat(begun.code).as(begun.err).isZero();
        assertThat(Files.readAllLines(data.resolve("log.vkey"))).hasSize(2);
        CommandResult ended = run(Locale.CHINA, "remove-algorithm", "--algorithm", "sm2", "--officer", clerk, sm2);
        assertThat(ended.code).as(ended.err).isZero();
        assertThat(ended.out).contains("日志不再使用该类签名", first);

        CommandResult rotated = run(Locale.ENGLISH, "rotate", "--officer", clerk);
        assertThat(rotated.code).as(rotated.err).isZero();
        String second = Files.readAllLines(data.resolve("log.vkey")).getFirst();
        assertThat(second).isNotEqualTo(first);
        assertThat(rotated.out).contains(second).contains("log.keys").doesNotContain(first);

        CommandResult one =
                run(Locale.ENGLISH, "stolen", "--since", "2026-11-20T00:00:00Z", "--key", first, "--officer", clerk);
        assertThat(one.code).isEqualTo(2);
        assertThat(one.err).contains("2 different officers");
        CommandResult theft = run(
                Locale.SIMPLIFIED_CHINESE,
                "stolen",
                "--since",
                "2026-11-20T00:00:00Z",
                "--key",
                first,
                "--officer",
                clerk,
                "--officer",
                auditor);
        assertThat(theft.code).as(theft.err).isZero();
        assertThat(theft.out).contains("密钥被盗").contains(second);

        assertThat(run(Locale.ENGLISH, "rebuild").err).contains("log.keys exists");
        Path history = data.resolve("log.keys");
        Files.delete(history);
        String all = officers.toString();
        Files.writeString(
                data.resolve("officers.vkey"), all.lines().skip(1).findFirst().orElseThrow() + "\n");
        CommandResult unknownOfficer = run(Locale.ENGLISH, "rebuild");
        assertThat(unknownOfficer.code).isEqualTo(2);
        assertThat(unknownOfficer.err).contains("0 entries about keys");
        assertThat(history).doesNotExist();
        Files.writeString(data.resolve("officers.vkey"), all);
        CommandResult rebuilt = run(Locale.ENGLISH, "rebuild");
        assertThat(rebuilt.code).as(rebuilt.err).isZero();
        assertThat(rebuilt.out)
                .contains("was rebuilt")
                .contains("cannot be rebuilt")
                .doesNotContain("Skipped");
        VerifierTrust trust = VerifierTrust.of(List.of(VerifierKey.parse(second)))
                .withOfficers(KeyOfficers.parse(all))
                .withHistory(KeyHistory.parse(Files.readString(history)));
        assertThat(trust.revocations().compromisedSince())
                .containsExactly(Map.entry(first, Instant.parse("2026-11-20T00:00:00Z")));
    }

    @Test
    void invalidArgumentsChangeNothingAndPointToHelp() {
        for (List<String> subcommand : List.of(
                List.<String>of(),
                List.of("burn"),
                List.of("rebuild", "--officer", "a=b"),
                List.of("stolen", "--officer", "a=b"),
                List.of("stolen", "--since", "yesterday", "--officer", "a=b"),
                List.of("rotate", "--since", "2026-11-20T00:00:00Z"),
                List.of("rotate", "--algorithm", "rsa", "--officer", "a=b"),
                List.of("rotate", "--algorithm", "sm2", "--label", "log-2", "--officer", "a=b"),
                List.of("rotate", "--label", "log-2", "--officer", "a=b"),
                List.of(
                        "stolen",
                        "--since",
                        "2026-11-20T00:00:00Z",
                        "--key",
                        "k",
                        "--algorithm",
                        "sm2",
                        "--officer",
                        "a=b"),
                List.of("add-algorithm", "--officer", "a=b"),
                List.of("remove-algorithm", "--algorithm", "ed25519", "--officer", "a=b"),
                List.of("rotate", "--officer", "nobody"))) {
            CommandResult result = run(Locale.ENGLISH, subcommand.toArray(String[]::new));
            assertThat(result.code).as(subcommand.toString()).isEqualTo(2);
            assertThat(result.err)
                    .contains("Nothing was changed")
                    .contains("chancery keys", "--help")
                    .hasLineCount(1);
        }
        CommandResult nowhere = run(Locale.ENGLISH, "rotate", "--officer", "a=" + directory.resolve("a.p12"));
        assertThat(nowhere.code).isEqualTo(2);
        assertThat(nowhere.err).contains("no data directory");
        assertThat(data).doesNotExist();
    }
}

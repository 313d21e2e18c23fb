package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Locale;
import org.chancery.ledger.LedgerException;
import org.chancery.terminal.ExitCodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class ChanceryCommandTest {

    @Test
    void everyCommandHasHelpAndVersion() {
        assertHelp(CommandRun.cli(Locale.ENGLISH, System.out, System.err));
        assertThat(CommandRun.of("--version").text()).startsWith("Chancery ").hasLineCount(1);
    }

    private static void assertHelp(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        CommandRun help =
                CommandRun.of((name + " --help").substring("chancery ".length()).split(" "));
        assertThat(help.text()).contains(name, "--version", "Exit codes:");
        assertThat(help.exit()).isZero();
        command.getSubcommands().values().stream()
                .filter(subcommand -> !subcommand.getCommandSpec().helpCommand())
                .forEach(ChanceryCommandTest::assertHelp);
    }

    @Test
    void completionCoversNestedCommandsAndOptions() {
        assertThat(CommandRun.of("completion").text())
                .contains("complete -F", "add-algorithm", "--reason", "--findings");
    }

    @ParameterizedTest
    @CsvSource({
        "unknown, chancery --help",
        "run --port x, chancery run --help",
        "cluster 6, 5 or 7 nodes",
        "join --cluster file, --address",
        "join --renew --address host:1, either",
        "nodes list, --user",
        "nodes --user admin list, CHANCERY_PASSWORD",
        "nodes list --user admin --url http://192.0.2.7, not encrypted",
        "shards --user admin add east, JURISDICTION",
        "repair, --reason",
        "restore backup, --data",
        "audit --data missing, no data directory missing",
        "keys --data missing rebuild, no data directory missing",
        "keys rebuild --data missing, no data directory missing",
        "verify, FILE",
        "verify @pom.xml, @pom.xml cannot be read",
        "verify file --key a --key b, only once",
        "verify file --key a --key-file b, not both",
        "verify file --require sm2 --require rot13, rot13",
        "verify file --entry 1 --policy policy, one statement",
        "witness --org name --listen x, --listen"
    })
    void commandThatCannotRunPrintsOneLineAndExitsWithTwo(String arguments, String message) {
        CommandRun run = CommandRun.of(arguments.split(" "));
        assertThat(run.text()).contains(message).hasLineCount(1);
        assertThat(run.exit()).isEqualTo(ExitCodes.FAILED);
    }

    @ParameterizedTest
    @CsvSource({
        "verify missing, missing cannot be read: there is no such file",
        "verify src, src cannot be read",
        "verify pom.xml --key-file missing, missing cannot be read: there is no such file",
        "keys calendar missing --officer name=key, there is no such file"
    })
    void unreadableFileIsReportedInOnePlainLine(String arguments, String message) {
        CommandRun run = CommandRun.of(arguments.split(" "));

        assertThat(run.text()).contains(message).doesNotContain("Exception").hasLineCount(1);
        assertThat(run.exit()).isEqualTo(ExitCodes.FAILED);
    }

    @Test
    void missingFileIsReportedInChinese() {
        CommandRun run = CommandRun.capture(
                out -> CommandRun.cli(Locale.SIMPLIFIED_CHINESE, out, out).execute("verify", "missing"));

        assertThat(run.text().strip()).isEqualTo("无法读取 missing：文件不存在");
    }

    @Test
    void fileErrorOfAnyCommandHasNoClassName() {
        IOException denied = new AccessDeniedException("key");
        Runnable unhandled = () -> {
            throw new UncheckedIOException(denied);
        };
        Runnable quoted = () -> {
            throw new LedgerException.Unavailable("Cannot start: " + denied, denied);
        };

        assertThat(runWith(unhandled, "bug").text().strip()).isEqualTo("chancery: key: permission denied");
        assertThat(runWith(quoted, "bug").text().strip()).isEqualTo("chancery: Cannot start: key: permission denied");
    }

    @Test
    void unexpectedFailureIsNoVerdictAndShowsItsStackTraceOnlyOnRequest() {
        Runnable exception = () -> {
            throw new IllegalStateException("two\nlines");
        };
        Runnable error = () -> {
            throw new LinkageError("two\nlines");
        };
        for (Runnable bug : List.of(exception, error)) {
            CommandRun run = runWith(bug, "bug");
            assertThat(run.text())
                    .startsWith("chancery: ")
                    .contains("two lines")
                    .hasLineCount(1);
            assertThat(run.exit()).isEqualTo(ExitCodes.FAILED);
            assertThat(runWith(bug, "bug", "--stacktrace").text()).contains("\tat ");
        }
    }

    private static CommandRun runWith(Runnable bug, String... arguments) {
        return CommandRun.capture(out -> CommandRun.cli(Locale.ENGLISH, out, out)
                .addSubcommand("bug", CommandSpec.wrapWithoutInspection(bug))
                .execute(arguments));
    }
}

package org.chancery.features.voting.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.Callable;
import org.chancery.audit.VerifyCommand;
import org.chancery.features.voting.belenios.ArchiveVerifier;
import org.chancery.features.voting.belenios.ArchiveVerifier.Report;
import org.chancery.features.voting.belenios.ElectionParameters.Question;
import org.chancery.features.voting.belenios.ProtocolException;
import org.chancery.features.voting.belenios.TallyRules;
import org.chancery.features.voting.board.BoardEntry;
import org.chancery.features.voting.board.BoardFile;
import org.chancery.features.voting.board.BulletinBoard;
import org.chancery.ledger.TextSanitizer;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandExtension;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code chancery verify election}. */
@Command(
        name = "election",
        description = "Verify an election's key, ballots, tally and result, offline.",
        exitCodeList = {
            "0:Valid.",
            "1:Not valid, or the ballot of `--tracking-code` is not counted.",
            "2:The file could not be checked."
        })
public final class VerifyElectionCommand implements CommandExtension, Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "A `.board` file, or a Belenios archive (`.bel`).")
    private Path file;

    @Option(names = "--policy", paramLabel = "FILE", description = "The ledger's keys and witnesses, for a board.")
    private Optional<Path> policy = Optional.empty();

    @Option(names = "--keys", paramLabel = "FILE", description = "The history of the ledger's keys, if they changed.")
    private Optional<Path> keys = Optional.empty();

    @Option(names = "--tracking-code", paramLabel = "CODE", description = "Also check that this ballot is counted.")
    private Optional<String> trackingCode = Optional.empty();

    private final Locale locale =
            Locale.getDefault().getLanguage().equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;

    @Override
    public CommandLine createCommand(CliTerminal terminal) {
        return new CommandLine(this);
    }

    @Override
    public Optional<String> parent() {
        return Optional.of("verify");
    }

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailedException(text("verify-election.no-file", file));
        }
        boolean isBoard = BoardFile.hasHeader(file);
        if (isBoard != policy.isPresent()) {
            throw new CommandFailedException(text(isBoard ? "verify-election.no-policy" : "verify-election.no-board"));
        }
        try {
            return isBoard ? verifyBoard() : report(verifyArchive(file), Optional.empty());
        } catch (ProtocolException e) {
            if (e.reason() == ProtocolException.Reason.UNSUPPORTED) {
                throw new CommandFailedException(text(e.reason().messageKey()));
            }
            print("verify-election.invalid", text(e.reason().messageKey()));
            return ExitCodes.NEGATIVE;
        }
    }

    private int verifyBoard() throws IOException {
        BoardFile entries = BoardFile.open(file);
        Path scratch = Files.createTempFile("chancery-election", null);
        try {
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            int exitCode = verifyReceipt(Files.writeString(scratch, entries.receipt()), output);
            List<String> verdict = output.toString(UTF_8)
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            if (exitCode == ExitCodes.FAILED) {
                throw new CommandFailedException(String.join(" ", verdict));
            }
            if (exitCode == ExitCodes.OK) {
                BulletinBoard board = entries.replay();
                try (OutputStream archive = new BufferedOutputStream(Files.newOutputStream(scratch))) {
                    board.writeArchive(entries, archive);
                }
                Report report = verifyArchive(scratch);
                ProtocolException.Reason.KEY_CEREMONY.unless(report.trustees().size() <= BulletinBoard.MAX_TRUSTEES);
                board.verify(report.trustees().rules());
                exitCode = report(report, Optional.of(board));
            } else {
                print("verify-election.invalid", text(ProtocolException.Reason.NOT_IN_LEDGER.messageKey()));
            }
            print("verify-election.receipt");
            verdict.forEach(line -> spec.commandLine().getOut().println("  " + line));
            return exitCode;
        } finally {
            Files.delete(scratch);
        }
    }

    private int verifyReceipt(Path receipt, OutputStream output) {
        List<String> arguments = new ArrayList<>(
                List.of(receipt.toString(), "--policy", policy.orElseThrow().toString()));
        keys.ifPresent(history -> arguments.addAll(List.of("--keys", history.toString())));
        PrintStream both = new PrintStream(output, true, UTF_8);
        return VerifyCommand.run(locale, both, both, arguments);
    }

    private static Report verifyArchive(Path archive) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
            return ArchiveVerifier.verify(in);
        }
    }

    private int report(Report report, Optional<BulletinBoard> board) {
        print(
                report.result().isPresent() ? "verify-election.valid" : "verify-election.unfinished",
                report.election().name());
        Optional<Boolean> counted = trackingCode.map(code -> report.counted().contains(code.strip()));
        counted.ifPresent(found -> print(found ? "verify-election.counted" : "verify-election.not-counted"));
        print(
                "verify-election.election",
                report.election().uuid(),
                report.election().fingerprint());
        print(
                "verify-election.trustees",
                report.trustees().threshold(),
                report.trustees().size());
        print("verify-election.ballots", report.voters(), report.counted().size());
        board.map(BulletinBoard::turnout)
                .ifPresentOrElse(
                        turnout -> print(
                                "verify-election.paper",
                                turnout.paperVoters(),
                                turnout.overridden(),
                                turnout.lateBallots()),
                        () -> print("verify-election.archive-only"));
        report.trustees().rules().map(TallyRules::minimum).ifPresent(minimum -> {
            print("verify-election.minimum", minimum);
            int overridden =
                    board.map(replayed -> replayed.turnout().overridden()).orElse(0);
            if (report.tally().isPresent()
                    && !TallyRules.permits(minimum, report.counted().size(), overridden)) {
                print("verify-election.too-few");
            }
        });
        board.flatMap(BulletinBoard::closing)
                .map(BoardEntry.Close::countUnopened)
                .filter(unopened -> unopened > 0)
                .ifPresent(unopened -> print("verify-election.unopened", unopened));
        board.flatMap(BulletinBoard::closing)
                .map(BoardEntry.Close::paperCounts)
                .filter(paper -> report.result().isEmpty() && paper.stream().anyMatch(count -> count > 0))
                .ifPresent(paper -> {
                    print("verify-election.paper-only");
                    printCounts(report.election().questions().getFirst(), paper, Optional.empty());
                });
        report.tally().ifPresent(tally -> print("verify-election.tally", tally.fingerprint()));
        report.result().ifPresent(counts -> {
            for (int i = 0; i < counts.size(); i++) {
                printCounts(
                        report.election().questions().get(i),
                        counts.get(i),
                        board.flatMap(BulletinBoard::closing).map(BoardEntry.Close::paperCounts));
            }
        });
        return counted.orElse(true) ? ExitCodes.OK : ExitCodes.NEGATIVE;
    }

    private void printCounts(Question question, List<Integer> online, Optional<List<Integer>> paper) {
        List<String> labels = new ArrayList<>(question.answers());
        if (question.allowsBlank()) {
            labels.addFirst(text("election.blank"));
        }
        print("verify-election.question", question.question());
        for (int choice = 0; choice < online.size(); choice++) {
            int count = online.get(choice);
            if (paper.isPresent()) {
                int onPaper = paper.get().get(choice);
                print("verify-election.total", labels.get(choice), count + onPaper, count, onPaper);
            } else {
                print("verify-election.count", labels.get(choice), count);
            }
        }
    }

    /** Names and questions come from the file, so they must not be able to add lines. */
    private void print(String key, Object... arguments) {
        spec.commandLine()
                .getOut()
                .println(TextSanitizer.sanitize(text(key, arguments)).replace('\n', ' '));
    }

    private String text(String key, Object... arguments) {
        return new MessageFormat(
                        ResourceBundle.getBundle("org.chancery.features.voting.messages", locale)
                                .getString(key),
                        locale)
                .format(arguments);
    }
}

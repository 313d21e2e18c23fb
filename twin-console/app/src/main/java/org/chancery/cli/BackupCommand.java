package org.chancery.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.OfflineNode;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.backup.BackupEncryption;
import org.chancery.ledger.raft.backup.LedgerBackup;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a node incrementally to a backup directory. */
@Command(name = "backup", description = "Back up a running or stopped node.")
final class BackupCommand implements Callable<Integer> {

    static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss VV");

    /** Matches a setting that is a secret, or a URL that contains one. */
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?i)(password|secret|token|pin)=|://[^/]*@|AGE-SECRET-KEY");

    @Parameters(paramLabel = "BACKUP", description = "The backup directory. An existing backup gets only new entries.")
    private Path backup;

    @Option(
            names = "--subject-keys",
            paramLabel = "FILE",
            description = "Also write the personal data keys to this file. The backup never contains them.")
    private Optional<Path> subjectKeys = Optional.empty();

    @Option(
            names = "--recipient",
            paramLabel = "KEY",
            description = "The age public key to encrypt to. Default: `chancery.backup.recipient`.")
    private Optional<String> recipient = Optional.empty();

    @Mixin
    private NodeOptions options;

    private final CliTerminal terminal;

    BackupCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        try (OfflineNode offline = options.load(options.data)) {
            if (!offline.hasLedger()) {
                throw terminal.failure("backup.no-ledger", options.data);
            }
            printResult(createBackup(offline), offline.properties().zone());
            return ExitCodes.OK;
        }
    }

    /** A backup needs running voters, so the voters of a stopped node are started temporarily. */
    private LedgerBackup.BackupResult createBackup(OfflineNode offline) throws IOException {
        String key = recipient.orElse(offline.properties().backup().recipient());
        if (!BackupEncryption.isRecipient(key)) {
            throw terminal.failure("backup.no-recipient");
        }
        try (DataDirectory directory =
                        DataDirectory.acquire(offline.properties().data());
                LedgerNode ledgerNode = offline.startLedger(directory)) {
            return LedgerBackup.create(offline.ledgerConfig(), backup, key, subjectKeys, exportSettings());
        } catch (DataDirectory.InUseException running) {
            return LedgerBackup.create(offline.ledgerConfig(), backup, key, subjectKeys, exportSettings());
        }
    }

    /** Returns the environment settings without secrets. Secret files appear only as paths. */
    private String exportSettings() {
        return terminal.environment().entrySet().stream()
                .filter(entry ->
                        entry.getKey().startsWith("CHANCERY_") || entry.getKey().equals("SPRING_PROFILES_ACTIVE"))
                .filter(entry -> !CREDENTIAL
                                .matcher(entry.getKey() + "=" + entry.getValue())
                                .find()
                        && !entry.getKey().equals("CHANCERY_DATA"))
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private void printResult(LedgerBackup.BackupResult result, ZoneId zone) {
        terminal.print(
                "backup.done",
                result.checkpoint().head().size(),
                result.newEntries(),
                TIME.format(result.checkpoint().signedAt().atZone(zone)),
                result.checkpoint().head().root().base64());
        if (result.skippedEntries() > 0) {
            terminal.print("backup.skipped", result.skippedEntries());
        }
        subjectKeys.ifPresentOrElse(
                file -> terminal.print("backup.subject-keys", file), () -> terminal.print("backup.no-subject-keys"));
        if (result.keysUnconfirmed()) {
            terminal.print("backup.unconfirmed-keys");
        }
    }
}

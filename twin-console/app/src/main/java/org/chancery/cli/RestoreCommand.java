package org.chancery.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.chancery.ChanceryProperties;
import org.chancery.OfflineNode;
import org.chancery.ledger.raft.backup.LedgerBackup;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreTarget;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Recreates a node in a new data directory and reports what is missing. */
@Command(name = "restore", description = "Recreate a node from its backup.")
final class RestoreCommand implements Runnable {

    @Parameters(paramLabel = "BACKUP", description = "The backup directory.")
    private Path backup;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The new data directory.")
    private Path data;

    @Option(
            names = "--identity",
            paramLabel = "FILE",
            required = true,
            description = "The age private key of the backup.")
    private Path identity;

    @Option(names = "--subject-keys", paramLabel = "FILE", description = "The personal data keys written by `backup`.")
    private Optional<Path> subjectKeys = Optional.empty();

    @Option(names = "--checkpoint", paramLabel = "FILE", description = "A newer checkpoint, to count lost entries.")
    private Optional<Path> checkpoint = Optional.empty();

    @Option(names = "--standalone", description = "Restore a cluster node as a single node, if all nodes are lost.")
    private boolean standalone;

    @Option(names = "--cluster", description = "Restore all nodes of a cluster, into `DIR/node-N`, if all are lost.")
    private boolean cluster;

    @Mixin
    private SettingOptions settings;

    private final CliTerminal terminal;

    RestoreCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        if (standalone && cluster) {
            throw terminal.failure("restore.one-target");
        }
        RestoreTarget target =
                cluster ? RestoreTarget.CLUSTER : standalone ? RestoreTarget.STANDALONE : RestoreTarget.SAME_NODE;
        try (OfflineNode offline = settings.load(data)) {
            LedgerBackup.RestoreOptions options = new LedgerBackup.RestoreOptions(target, subjectKeys, checkpoint);
            printResult(LedgerBackup.restore(backup, identity, offline.ledgerConfig(), options), offline.properties());
        }
    }

    private void printResult(LedgerBackup.RestoreResult restored, ChanceryProperties properties) {
        String signedAt =
                BackupCommand.TIME.format(restored.checkpoint().signedAt().atZone(properties.zone()));
        terminal.print(
                "restore.done",
                properties.data(),
                restored.checkpoint().head().size(),
                signedAt,
                restored.checkpoint().head().root().base64());
        if (restored.clustered()) {
            terminal.print("restore.cluster", restored.voter());
            return;
        }
        restored.lostEntries()
                .ifPresentOrElse(
                        lost -> terminal.print(lost == 0 ? "restore.lost.none" : "restore.lost", lost, signedAt),
                        () -> terminal.print("restore.lost.unknown", signedAt));
        terminal.print(restored.subjectKeys() ? "restore.subject-keys" : "restore.no-subject-keys");
        terminal.print("restore.witnesses");
        terminal.print(cluster ? "restore.start.cluster" : "restore.start", properties.data(), LedgerBackup.SETTINGS);
    }
}

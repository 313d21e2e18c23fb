package org.chancery.cli;

import static org.chancery.terminal.ExitCodes.NEGATIVE;
import static org.chancery.terminal.ExitCodes.OK;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.chancery.ChanceryProperties;
import org.chancery.OfflineNode;
import org.chancery.OfflineShard;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.OfflineRepairResult;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code ./chancery repair}: restores the database rows of a stopped node from the ledger and lists them. The repair is
 * recorded in the ledger on the next start. On a running node, administrators use the audit view instead.
 */
@Command(
        name = "repair",
        description = "Restore a stopped node's database rows from its ledger.",
        exitCodeList = {
            "0:All rows are now correct.",
            "1:Some rows are still wrong, or the shards have different results.",
            "2:The repair could not run."
        })
final class RepairCommand implements Callable<Integer> {

    @Mixin
    private NodeOptions options;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "Why the rows are restored, in 10 to 300 characters. Stored permanently in the ledger.")
    private String reason;

    private final AuditReportPrinter printer;
    private final CliTerminal terminal;

    RepairCommand(CliTerminal terminal) {
        this.terminal = terminal;
        this.printer = new AuditReportPrinter(terminal.locale(), terminal.out());
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (OfflineNode offline = options.loadExisting(terminal)) {
            return repair(offline);
        } catch (DataDirectory.InUseException running) {
            return terminal.fail(printer.message("repair.running", options.data));
        } catch (EngineException.InvalidInput invalid) {
            return terminal.fail(printer.message("repair.invalid-reason"));
        }
    }

    private int repair(OfflineNode offline) throws IOException, InterruptedException {
        ChanceryProperties properties = offline.properties();
        if (!offline.hasLedger()) {
            return terminal.fail(printer.message("no-ledger", properties.data()));
        }
        if (offline.isLogOnly()) {
            return terminal.fail(printer.message("log-only", properties.data()));
        }
        try (DataDirectory directory = DataDirectory.acquire(properties.data());
                LedgerNode ledgerNode = offline.startLedger(directory)) {
            List<Integer> exitCodes = printer.forEachShard(
                    OfflineShard.openAll(ledgerNode, properties, shard -> OfflineShard.QUORUM_TIMEOUT),
                    this::repairShard);
            return Set.copyOf(exitCodes).size() == 1 ? exitCodes.getFirst() : NEGATIVE;
        }
    }

    private int repairShard(OfflineShard shard) {
        if (!shard.caughtUp()) {
            printer.printLine("not-repaired");
            return terminal.fail(printer.message("no-quorum", shard.name()));
        }
        try {
            return printResult(EngineNode.repairStopped(shard.config(), shard.ledger(), reason));
        } catch (EngineException.NotCurrent notRecorded) {
            return terminal.fail(printer.message("repair.unrecorded"));
        } catch (EngineException.Failed | EngineConfig.Database.UnusableException | LedgerException failure) {
            return terminal.fail(FailureFormatter.describe(failure));
        }
    }

    private int printResult(OfflineRepairResult repair) {
        return switch (repair) {
            case OfflineRepairResult.Rebuilt rebuilt -> {
                printer.printLine("repair.rebuilt", rebuilt.location());
                yield OK;
            }
            case OfflineRepairResult.Compared compared
            when compared.differences().isEmpty() && compared.rows() == 0 -> {
                printer.printLine("repair.none");
                yield OK;
            }
            case OfflineRepairResult.Compared compared -> {
                compared.differences().forEach(printer::printDifference);
                printer.printLine("repair.restored", compared.rows(), compared.restored());
                boolean consistent = compared.rows() == compared.restored()
                        && compared.differences().stream()
                                .noneMatch(cell -> cell.key().equals("*"));
                if (!consistent) {
                    printer.printLine("repair.left");
                }
                yield consistent ? OK : NEGATIVE;
            }
        };
    }
}

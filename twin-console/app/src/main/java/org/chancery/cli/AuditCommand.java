package org.chancery.cli;

import static org.chancery.terminal.ExitCodes.FAILED;
import static org.chancery.terminal.ExitCodes.NEGATIVE;
import static org.chancery.terminal.ExitCodes.OK;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.chancery.ChanceryProperties;
import org.chancery.OfflineNode;
import org.chancery.OfflineShard;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.integrity.ConformanceReport.Kind;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code ./chancery audit}: rebuilds the state from the ledger and compares it with a stopped node's database. The
 * voters are started, because only a quorum knows what is committed. No engine is started, so no entry is added and the
 * database is only read. For a running node, use the audit screen.
 */
@Command(
        name = "audit",
        description = {
            "Compare a stopped node's database with its ledger.",
            "Also reads every voter's store in full, to detect silent corruption. A shard without a quorum is skipped.",
            "With several shards, the most severe exit code wins."
        },
        exitCodeList = {
            "0:The database matches the ledger, or all cases conform.",
            "1:They differ, a case has a deviation or omission, or a store is damaged.",
            "2:The audit could not run.",
            "3:The database is missing or unreadable.",
            "4:The database matches but is behind the ledger.",
            "5:No case deviates, but some could not be checked."
        })
final class AuditCommand implements Callable<Integer> {

    static final int NO_DATABASE = 3;
    static final int BEHIND = 4;
    static final int INCONCLUSIVE = 5;

    private static final List<Integer> MOST_SEVERE_FIRST =
            List.of(NEGATIVE, FAILED, NO_DATABASE, INCONCLUSIVE, BEHIND, OK);

    @Mixin
    private NodeOptions options;

    @Option(names = "--conformance", description = "Check every case against its model instead, from public records.")
    private boolean conformance;

    @Option(
            names = "--premises",
            description = "Like `--conformance`, but also recompute private steps with this node's keys.")
    private boolean premises;

    /** The maximum wait for a quorum, by shard name. */
    Function<String, Duration> quorumTimeout = shard -> OfflineShard.QUORUM_TIMEOUT;

    private final AuditReportPrinter printer;
    private final CliTerminal terminal;

    AuditCommand(CliTerminal terminal) {
        this.terminal = terminal;
        this.printer = new AuditReportPrinter(terminal.locale(), terminal.out());
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (OfflineNode offline = options.loadExisting(terminal)) {
            return audit(offline);
        } catch (DataDirectory.InUseException running) {
            return terminal.fail(printer.message("running", options.data));
        }
    }

    private int audit(OfflineNode offline) throws IOException, InterruptedException {
        ChanceryProperties properties = offline.properties();
        if (!offline.hasLedger()) {
            return terminal.fail(printer.message("no-ledger", properties.data()));
        }
        if (!conformance && !premises && offline.isLogOnly()) {
            return terminal.fail(printer.message("log-only", properties.data()));
        }
        try (DataDirectory directory = DataDirectory.acquire(properties.data());
                LedgerNode node = offline.startLedger(directory)) {
            List<Integer> exitCodes = printer.forEachShard(
                    OfflineShard.openAll(node, properties, quorumTimeout), shard -> auditShard(shard, properties));
            return verifyStores(node, Collections.min(exitCodes, Comparator.comparing(MOST_SEVERE_FIRST::indexOf)));
        }
    }

    private int auditShard(OfflineShard shard, ChanceryProperties properties) {
        if (!shard.caughtUp()) {
            printer.printLine("not-audited");
            return terminal.fail(printer.message("no-quorum", shard.name()));
        }
        try {
            if (premises) {
                return report(
                        EngineNode.checkPremises(shard.ledger(), shard.keys(), terminal.locale(), Clock.systemUTC()));
            }
            return conformance
                    ? report(EngineNode.checkConformance(shard.ledger(), terminal.locale(), Clock.systemUTC()))
                    : report(
                            EngineNode.auditStopped(shard.config().database(), shard.ledger(), shard.keys()),
                            properties,
                            shard);
        } catch (RuntimeException failure) { // continue with the other shards
            return terminal.fail(FailureFormatter.describe(failure));
        }
    }

    /** A damaged store turns a successful exit code into a failure. An earlier failure takes precedence. */
    private int verifyStores(LedgerNode node, int found) {
        SortedMap<String, LedgerException> damaged = node.verifyStores();
        if (damaged.isEmpty()) {
            printer.printLine("stores.sound");
            return found;
        }
        damaged.forEach((voter, damage) -> printer.printLine("stores.damaged", voter, damage.getMessage()));
        return found == OK || found == BEHIND || found == INCONCLUSIVE ? NEGATIVE : found;
    }

    private int report(OfflineAuditResult found, ChanceryProperties properties, OfflineShard shard) {
        long entries = shard.ledger().head().size();
        String product = properties.database().kind().name().toLowerCase(Locale.ROOT);
        return switch (found) {
            case OfflineAuditResult.Compared compared -> {
                int exitCode = report(compared.report(), product, entries, shard.databaseDirectory());
                if (exitCode == NEGATIVE && !compared.cleanShutdown()) {
                    printer.printLine("differs.killed");
                }
                yield exitCode;
            }
            case OfflineAuditResult.Missing missing -> {
                printer.printLine("missing", missing.location());
                printer.printLine("missing.remedy", entries);
                yield NO_DATABASE;
            }
            case OfflineAuditResult.Unreadable unreadable -> {
                printer.printLine("unreadable", unreadable.location(), unreadable.error());
                printer.printLine("unreadable.remedy." + product, entries, shard.databaseDirectory());
                yield NO_DATABASE;
            }
            case OfflineAuditResult.InUse used -> terminal.fail(printer.message("in-use", used.location()));
            case OfflineAuditResult.NoEntries none -> terminal.fail(printer.message("no-entries", properties.data()));
        };
    }

    private int report(ConformanceReport report) {
        printer.printConformance(report);
        boolean nonConformant = report.count(Kind.DEVIATION) + report.count(Kind.OMISSION) > 0;
        return nonConformant ? NEGATIVE : report.count(Kind.NOT_JUDGED) > 0 ? INCONCLUSIVE : OK;
    }

    private int report(AuditReport report, String product, long entries, String directory) {
        printer.printReport(report, entries);
        if (!report.isConsistent()) {
            printer.printLine("differs.remedy." + product, entries, directory);
            return NEGATIVE;
        }
        return report.behind() > 0 ? BEHIND : OK;
    }
}

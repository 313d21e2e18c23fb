package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.Function;
import org.chancery.engine.AuditReport;
import org.chancery.engine.ConformanceReport;
import org.chancery.engine.ConformanceReport.Kind;
import org.chancery.engine.EngineNode;
import org.chancery.engine.OfflineAuditResult;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.node.LedgerNode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * {@code ./chancery audit}: rebuilds the state from the ledger and compares it with a stopped node's database. The
 * voters are started, because only a quorum knows what is committed. No engine is started, so no entry is added and the
 * database is only read. For a running node, use the audit screen.
 *
 * <p>Exit codes: 0 if they match, 1 if they differ or a voter's store is damaged, 2 if the audit could not run, 3 if
 * the database is missing or unreadable, 4 if it matches but lags behind the ledger. With several shards, the most
 * severe code wins; a shard without a quorum is skipped.
 *
 * <p>With {@code --conformance}, it instead checks every case against its model, using only public records and no live
 * database. Exit codes: 0 if all conform, 1 for deviations or omissions, 5 if there are none but some cases could not
 * be checked.
 *
 * <p>Both modes read every voter's store in full, to detect silent corruption.
 */
public final class AuditCommand {

    static final int AGREES = 0;
    static final int DIFFERS = 1;
    static final int FAILED = 2;
    static final int NO_DATABASE = 3;
    static final int BEHIND = 4;
    static final int INCONCLUSIVE = 5;

    private static final List<Integer> MOST_SEVERE_FIRST =
            List.of(DIFFERS, FAILED, NO_DATABASE, INCONCLUSIVE, BEHIND, AGREES);
    private static final String CONFORMANCE = "--conformance";

    private final AuditReportPrinter printer;
    private final PrintStream err;
    private final Locale locale;
    private final Function<String, Duration> quorumTimeout;
    private boolean conformance;

    AuditCommand(Locale locale, PrintStream out, PrintStream err) {
        this(locale, out, err, shard -> LedgerCatchUp.TIMEOUT);
    }

    /** @param quorumTimeout the maximum wait for a quorum, by shard name */
    AuditCommand(Locale locale, PrintStream out, PrintStream err, Function<String, Duration> quorumTimeout) {
        this.quorumTimeout = quorumTimeout;
        this.locale = locale;
        this.printer = new AuditReportPrinter(locale, out);
        this.err = err;
    }

    /** @param arguments the data directory, optionally {@code --conformance}, and settings as {@code --chancery.…=…} */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new AuditCommand(Locale.getDefault(), out, err).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        if (arguments.isEmpty() || !Files.isDirectory(Path.of(arguments.getFirst()))) {
            return fail(printer.message("no-folder"));
        }
        List<String> settings = new ArrayList<>(arguments.subList(1, arguments.size()));
        conformance = settings.remove(CONFORMANCE);
        settings.add("--chancery.data=" + arguments.getFirst());
        try (ConfigurableApplicationContext context = loadSettings(settings.toArray(String[]::new))) {
            return audit(context.getBean(ChanceryProperties.class));
        } catch (DataDirectory.InUseException running) {
            return fail(printer.message("running", arguments.getFirst()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fail(e.toString());
        } catch (IOException
                | RuntimeException
                | Error failure) { // if uncaught, the exit code would be 1, which means "differs"
            return fail(StartupDiagnostics.describe(failure).orElseGet(failure::toString));
        }
    }

    private int fail(String message) {
        err.println("chancery: " + message);
        return FAILED;
    }

    private static ConfigurableApplicationContext loadSettings(String[] settings) {
        return new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run(settings);
    }

    /** Loads only the application's typed settings, without views. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private int audit(ChanceryProperties properties) throws IOException, InterruptedException {
        if (!LedgerNode.isInitialized(NodeConfiguration.ledgerNodeConfig(properties.data(), properties))) {
            return fail(printer.message("no-ledger", properties.data()));
        }
        if (!conformance && LogOnlyConfiguration.appliesTo(properties)) {
            return fail(printer.message("log-only", properties.data()));
        }
        try (DataDirectory directory = DataDirectory.acquire(properties.data());
                LedgerNode node = NodeConfiguration.start(directory, properties)) {
            List<Integer> exitCodes = printer.forEachShard(
                    OfflineShard.openAll(node, properties, quorumTimeout), shard -> auditShard(shard, properties));
            return verifyStores(node, Collections.min(exitCodes, Comparator.comparing(MOST_SEVERE_FIRST::indexOf)));
        }
    }

    private int auditShard(OfflineShard shard, ChanceryProperties properties) {
        if (!shard.caughtUp()) {
            printer.printLine("not-audited");
            return fail(printer.message("no-quorum", shard.name()));
        }
        try {
            return conformance
                    ? report(EngineNode.checkConformance(shard.ledger(), locale, Clock.systemUTC()))
                    : report(
                            EngineNode.auditStopped(shard.config().database(), shard.ledger(), shard.keys()),
                            properties,
                            shard);
        } catch (RuntimeException failure) { // continue with the other shards
            return fail(StartupDiagnostics.describe(failure).orElseGet(failure::toString));
        }
    }

    /** A damaged store turns a successful exit code into a failure. An earlier failure takes precedence. */
    private int verifyStores(LedgerNode node, int found) {
        SortedMap<String, LedgerException> damaged = node.verifyStores();
        if (damaged.isEmpty()) {
            printer.printLine("stores.sound", node.ledger().status().peers().size());
            return found;
        }
        damaged.forEach((voter, damage) -> printer.printLine("stores.damaged", voter, damage.getMessage()));
        return found == AGREES || found == BEHIND || found == INCONCLUSIVE ? DIFFERS : found;
    }

    private int report(OfflineAuditResult found, ChanceryProperties properties, OfflineShard shard) {
        long entries = shard.ledger().head().size();
        String product = properties.database().kind().name().toLowerCase(Locale.ROOT);
        return switch (found) {
            case OfflineAuditResult.Compared compared -> {
                int exitCode = report(compared.report(), product, entries, shard.databaseDirectory());
                if (exitCode == DIFFERS && !compared.cleanShutdown()) {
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
            case OfflineAuditResult.InUse used -> fail(printer.message("in-use", used.location()));
            case OfflineAuditResult.NoEntries none -> fail(printer.message("no-entries", properties.data()));
        };
    }

    private int report(ConformanceReport report) {
        printer.printConformance(report);
        boolean nonConformant = report.count(Kind.DEVIATION) + report.count(Kind.OMISSION) > 0;
        return nonConformant ? DIFFERS : report.count(Kind.NOT_JUDGED) > 0 ? INCONCLUSIVE : AGREES;
    }

    private int report(AuditReport report, String product, long entries, String directory) {
        printer.printReport(report, entries);
        if (!report.isConsistent()) {
            printer.printLine("differs.remedy." + product, entries, directory);
            return DIFFERS;
        }
        return report.behind() > 0 ? BEHIND : AGREES;
    }
}

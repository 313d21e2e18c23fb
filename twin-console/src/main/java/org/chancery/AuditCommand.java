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
import org.chancery.engine.StoppedAudit;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Quorum;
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
    static final int NOT_MADE = 2;
    static final int NO_DATABASE = 3;
    static final int BEHIND = 4;
    static final int IN_DOUBT = 5;

    private static final List<Integer> GRAVEST_FIRST =
            List.of(DIFFERS, NOT_MADE, NO_DATABASE, IN_DOUBT, BEHIND, AGREES);
    private static final String CONFORMANCE = "--conformance";

    private final AuditPrint print;
    private final PrintStream err;
    private final Locale locale;
    private final Function<String, Duration> patience;
    private boolean conformance;

    AuditCommand(Locale locale, PrintStream out, PrintStream err) {
        this(locale, out, err, shard -> CertainLedger.PATIENCE);
    }

    /** @param patience the maximum wait for a quorum, by shard name */
    AuditCommand(Locale locale, PrintStream out, PrintStream err, Function<String, Duration> patience) {
        this.patience = patience;
        this.locale = locale;
        this.print = new AuditPrint(locale, out);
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
            return notMade(print.say("no-folder"));
        }
        List<String> settings = new ArrayList<>(arguments.subList(1, arguments.size()));
        conformance = settings.remove(CONFORMANCE);
        settings.add("--chancery.data=" + arguments.getFirst());
        try (ConfigurableApplicationContext context = properties(settings.toArray(String[]::new))) {
            return audit(context.getBean(ChanceryProperties.class));
        } catch (DataFolder.InUse running) {
            return notMade(print.say("running", arguments.getFirst()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return notMade(e.toString());
        } catch (IOException | RuntimeException | Error failure) { // if uncaught, the exit code would be 1, which means "differs"
            return notMade(StartFailure.line(failure).orElseGet(failure::toString));
        }
    }

    private int notMade(String why) {
        err.println("chancery: " + why);
        return NOT_MADE;
    }

    private static ConfigurableApplicationContext properties(String[] settings) {
        return new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run(settings);
    }

    /** Loads only the application's typed settings, without views. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private int audit(ChanceryProperties properties) throws IOException, InterruptedException {
        if (!Quorum.hasBegun(NodeParts.quorumConfig(properties.data(), properties))) {
            return notMade(print.say("no-ledger", properties.data()));
        }
        if (!conformance && LogOnlyParts.areFor(properties)) {
            return notMade(print.say("log-only", properties.data()));
        }
        try (DataFolder folder = DataFolder.take(properties.data());
                Quorum quorum = NodeParts.start(folder, properties)) {
            List<Integer> ends = print.each(
                    StoppedShard.all(quorum, properties, patience), shard -> judgedOrCompared(shard, properties));
            return withStores(quorum, Collections.min(ends, Comparator.comparing(GRAVEST_FIRST::indexOf)));
        }
    }

    private int judgedOrCompared(StoppedShard shard, ChanceryProperties properties) {
        if (!shard.certain()) {
            print.line("not-audited");
            return notMade(print.say("no-quorum", shard.name()));
        }
        try {
            return conformance
                    ? told(EngineNode.conformance(shard.ledger(), locale, Clock.systemUTC()))
                    : told(
                            EngineNode.auditStopped(shard.config().database(), shard.ledger(), shard.keys()),
                            properties,
                            shard);
        } catch (RuntimeException failure) { // continue with the other shards
            return notMade(StartFailure.line(failure).orElseGet(failure::toString));
        }
    }

    /** A damaged store turns a successful exit code into a failure. An earlier failure takes precedence. */
    private int withStores(Quorum quorum, int found) {
        SortedMap<String, LedgerException> damaged = quorum.verifyStores();
        if (damaged.isEmpty()) {
            print.line("stores.sound", quorum.ledger().status().peers().size());
            return found;
        }
        damaged.forEach((voter, damage) -> print.line("stores.damaged", voter, damage.getMessage()));
        return found == AGREES || found == BEHIND || found == IN_DOUBT ? DIFFERS : found;
    }

    private int told(StoppedAudit found, ChanceryProperties properties, StoppedShard shard) {
        long entries = shard.ledger().head().size();
        String product = properties.database().kind().name().toLowerCase(Locale.ROOT);
        return switch (found) {
            case StoppedAudit.Compared compared -> {
                int end = told(compared.report(), product, entries, shard.folder());
                if (end == DIFFERS && !compared.closed()) {
                    print.line("differs.killed");
                }
                yield end;
            }
            case StoppedAudit.Missing missing -> {
                print.line("missing", missing.where());
                print.line("missing.remedy", entries);
                yield NO_DATABASE;
            }
            case StoppedAudit.Unreadable unreadable -> {
                print.line("unreadable", unreadable.where(), unreadable.why());
                print.line("unreadable.remedy." + product, entries, shard.folder());
                yield NO_DATABASE;
            }
            case StoppedAudit.InUse used -> notMade(print.say("in-use", used.where()));
            case StoppedAudit.NoEntries none -> notMade(print.say("no-entries", properties.data()));
        };
    }

    private int told(ConformanceReport report) {
        print.conformance(report);
        boolean unlawful = report.count(Kind.DEVIATION) + report.count(Kind.OMISSION) > 0;
        return unlawful ? DIFFERS : report.count(Kind.NOT_JUDGED) > 0 ? IN_DOUBT : AGREES;
    }

    private int told(AuditReport report, String product, long entries, String folder) {
        print.report(report, entries);
        if (!report.agrees()) {
            print.line("differs.remedy." + product, entries, folder);
            return DIFFERS;
        }
        return report.behind() > 0 ? BEHIND : AGREES;
    }
}

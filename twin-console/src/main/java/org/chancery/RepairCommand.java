package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.OfflineRepairResult;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.node.LedgerNode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * {@code ./chancery repair}: restores the database rows of a stopped node from the ledger and lists them. The repair is
 * recorded in the ledger on the next start. On a running node, administrators use the audit view instead.
 *
 * <p>Exits with 0 if all rows are now correct, 1 if some are not or the shards have different results, or 2 if nothing
 * was done.
 */
public final class RepairCommand {

    static final int EXIT_CONSISTENT = 0;
    static final int EXIT_INCONSISTENT = 1;
    static final int EXIT_FAILED = 2;

    private final AuditReportPrinter printer;
    private final PrintStream err;

    RepairCommand(Locale locale, PrintStream out, PrintStream err) {
        this.printer = new AuditReportPrinter(locale, out);
        this.err = err;
    }

    /** @param arguments the data directory, the reason, then settings as {@code --chancery.…=…} */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new RepairCommand(Locale.getDefault(), out, err).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        if (arguments.size() < 2 || !Files.isDirectory(Path.of(arguments.getFirst()))) {
            return fail(printer.message("no-folder"));
        }
        List<String> settings = new ArrayList<>(arguments.subList(2, arguments.size()));
        settings.add("--chancery.data=" + arguments.getFirst());
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run(settings.toArray(String[]::new))) {
            return repair(context.getBean(ChanceryProperties.class), arguments.get(1));
        } catch (DataDirectory.InUseException running) {
            return fail(printer.message("repair.running", arguments.getFirst()));
        } catch (EngineException.InvalidInput invalid) {
            return fail(printer.message("repair.ground"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return fail(e.toString());
        } catch (IOException
                | RuntimeException
                | Error failure) { // if uncaught, the exit code would be 1, which means wrong rows
            return fail(StartupDiagnostics.describe(failure).orElseGet(failure::toString));
        }
    }

    private int fail(String message) {
        err.println("chancery: " + message);
        return EXIT_FAILED;
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private int repair(ChanceryProperties properties, String reason) throws IOException, InterruptedException {
        if (!LedgerNode.isInitialized(NodeConfiguration.ledgerNodeConfig(properties.data(), properties))) {
            return fail(printer.message("no-ledger", properties.data()));
        }
        if (LogOnlyConfiguration.appliesTo(properties)) {
            return fail(printer.message("log-only", properties.data()));
        }
        try (DataDirectory directory = DataDirectory.acquire(properties.data());
                LedgerNode ledgerNode = NodeConfiguration.start(directory, properties)) {
            List<Integer> exitCodes = printer.forEachShard(
                    OfflineShard.openAll(ledgerNode, properties, shard -> LedgerCatchUp.TIMEOUT),
                    shard -> repair(shard, reason));
            return Set.copyOf(exitCodes).size() == 1 ? exitCodes.getFirst() : EXIT_INCONSISTENT;
        }
    }

    private int repair(OfflineShard shard, String reason) {
        if (!shard.caughtUp()) {
            printer.printLine("not-repaired");
            return fail(printer.message("no-quorum", shard.name()));
        }
        try {
            return printResult(EngineNode.repairStopped(shard.config(), shard.ledger(), reason));
        } catch (EngineException.NotCurrent notRecorded) {
            return fail(printer.message("repair.untold"));
        } catch (EngineException.Failed | EngineConfig.Database.UnusableException | LedgerException failure) {
            return fail(StartupDiagnostics.describe(failure).orElseGet(failure::toString));
        }
    }

    private int printResult(OfflineRepairResult repair) {
        return switch (repair) {
            case OfflineRepairResult.Rebuilt rebuilt -> {
                printer.printLine("repair.rebuilt", rebuilt.location());
                yield EXIT_CONSISTENT;
            }
            case OfflineRepairResult.Compared compared
            when compared.differences().isEmpty() && compared.rows() == 0 -> {
                printer.printLine("repair.none");
                yield EXIT_CONSISTENT;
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
                yield consistent ? EXIT_CONSISTENT : EXIT_INCONSISTENT;
            }
        };
    }
}

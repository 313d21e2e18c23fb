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
import org.chancery.engine.StoppedRepair;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Quorum;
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

    static final int RIGHT = 0;
    static final int WRONG = 1;
    static final int NOT_DONE = 2;

    private final AuditPrint print;
    private final PrintStream err;

    RepairCommand(Locale locale, PrintStream out, PrintStream err) {
        this.print = new AuditPrint(locale, out);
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
            return notDone(print.say("no-folder"));
        }
        List<String> settings = new ArrayList<>(arguments.subList(2, arguments.size()));
        settings.add("--chancery.data=" + arguments.getFirst());
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run(settings.toArray(String[]::new))) {
            return repair(context.getBean(ChanceryProperties.class), arguments.get(1));
        } catch (DataFolder.InUse running) {
            return notDone(print.say("repair.running", arguments.getFirst()));
        } catch (EngineException.InvalidInput unfit) {
            return notDone(print.say("repair.ground"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return notDone(e.toString());
        } catch (IOException | RuntimeException | Error failure) { // if uncaught, the exit code would be 1, which means wrong rows
            return notDone(StartFailure.line(failure).orElseGet(failure::toString));
        }
    }

    private int notDone(String why) {
        err.println("chancery: " + why);
        return NOT_DONE;
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private int repair(ChanceryProperties properties, String ground) throws IOException, InterruptedException {
        if (!Quorum.hasBegun(NodeParts.quorumConfig(properties.data(), properties))) {
            return notDone(print.say("no-ledger", properties.data()));
        }
        if (LogOnlyParts.areFor(properties)) {
            return notDone(print.say("log-only", properties.data()));
        }
        try (DataFolder folder = DataFolder.take(properties.data());
                Quorum quorum = NodeParts.start(folder, properties)) {
            List<Integer> ends = print.each(
                    StoppedShard.all(quorum, properties, shard -> CertainLedger.PATIENCE),
                    shard -> repair(shard, ground));
            return Set.copyOf(ends).size() == 1 ? ends.getFirst() : WRONG;
        }
    }

    private int repair(StoppedShard shard, String ground) {
        if (!shard.certain()) {
            print.line("not-repaired");
            return notDone(print.say("no-quorum", shard.name()));
        }
        try {
            return told(EngineNode.repairStopped(shard.config(), shard.ledger(), ground));
        } catch (EngineException.NotCurrent untold) {
            return notDone(print.say("repair.untold"));
        } catch (EngineException.Failed | EngineConfig.Database.Unusable | LedgerException failure) {
            return notDone(StartFailure.line(failure).orElseGet(failure::toString));
        }
    }

    private int told(StoppedRepair repair) {
        return switch (repair) {
            case StoppedRepair.Rebuilt none -> {
                print.line("repair.rebuilt", none.where());
                yield RIGHT;
            }
            case StoppedRepair.Compared compared
            when compared.found().isEmpty() && compared.rows() == 0 -> {
                print.line("repair.none");
                yield RIGHT;
            }
            case StoppedRepair.Compared compared -> {
                compared.found().forEach(print::difference);
                print.line("repair.restored", compared.rows(), compared.restored());
                boolean right = compared.rows() == compared.restored()
                        && compared.found().stream()
                                .noneMatch(cell -> cell.key().equals("*"));
                if (!right) {
                    print.line("repair.left");
                }
                yield right ? RIGHT : WRONG;
            }
        };
    }
}

package org.chancery.perf.cluster;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.perf.faults.Answer;
import org.chancery.perf.faults.FaultVictim;
import org.chancery.perf.faults.LocalLine;
import org.chancery.perf.faults.ServingNode;
import org.chancery.perf.faults.VictimCluster;
import org.chancery.perf.gate.P01Load;
import org.chancery.perf.gate.Variant;

/**
 * An engine process under load: a cluster node or standalone Operaton. Clients send space-separated requests over a
 * {@link LocalLine}, one action at a time; see {@link #told}.
 *
 * @param itself handles requests about the node itself
 */
public record LoadedNode(P01Load load, Function<String[], String> itself) {

    private static final Duration APPEND = Duration.ofSeconds(4);

    /** @param args the data directory, the socket and, for standalone Operaton, the PostgreSQL URL */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        Path socket = Path.of(args[1]);
        if (args.length > 2) {
            LoadedNode node = alone(folder, args[2]);
            LocalLine.answer(
                    socket, question -> node.answer(question.split(" ")).toString());
        } else {
            serve(folder, socket);
        }
    }

    private static void serve(Path folder, Path socket) throws IOException {
        EngineConfig config = Variant.config(FaultVictim.database(folder)).keepingIn(folder.resolve("engine"));
        ServingNode node = new ServingNode(
                new QuorumConfig(VictimCluster.ORIGIN, folder, List.of(), APPEND, 0),
                Divisions.atLeast(Integer.getInteger(Divisions.COUNT, 1), config));
        Engine engine = node.engine();
        Replay replay = new Replay(engine, folder.resolve("replayed"));
        LoadedNode loaded =
                new LoadedNode(new P01Load(engine.cases(), engine.tasks()), question -> switch (question[0]) {
                    case "replay" -> replay.seconds().map(Object::toString).orElse(Replay.NO_STANDBY);
                    case "tamper" -> tamper(config.database(), number(question[1]));
                    default -> node.told(question);
                });
        node.serve(socket, loaded::answer);
    }

    /** Changes a row directly in one of the largest tables. It picks the newest row, which a scan reaches last. */
    private static String tamper(EngineConfig.Database database, int by) {
        try (Connection connection = TrialDatabase.connect(database);
                Statement statement = connection.createStatement()) {
            return Integer.toString(statement.executeUpdate("update ACT_HI_VARINST set REV_ = REV_ + " + by
                    + " where ID_ = (select ID_ from ACT_HI_VARINST order by CREATE_TIME_ desc, ID_ limit 1)"));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Starts standalone Operaton. The services require a ledger, but this workload never reads it, so it is closed
     * immediately.
     */
    private static LoadedNode alone(Path folder, String address) throws Exception {
        EngineConfig.Database database = new EngineConfig.Database.Postgres(address, PostgresServer.USER, "");
        try (Quorum unused = Quorum.start(new QuorumConfig("bench.chancery/unused", folder, List.of(0), APPEND, 0))) {
            Variant engine = Variant.bare("operaton", database, unused.ledger(), new KeysInMemory());
            return new LoadedNode(new P01Load(engine.cases(), engine.tasks()), lag -> "0");
        }
    }

    private Answer answer(String[] question) {
        try {
            return new Answer(Answer.Kind.TOLD, told(question));
        } catch (RuntimeException refused) {
            return new Answer(Answer.Kind.REFUSED, refused.toString());
        }
    }

    private String told(String[] question) {
        return switch (question[0]) {
            case "file" -> load.file(number(question[1]), Long.parseLong(question[2]), question[3]);
            case "find" -> load.find(number(question[1]), number(question[2]), question[3]);
            case "find-in-case" -> load.findInCase(number(question[1]), number(question[2]), question[3]);
            case "claim" -> {
                load.claim(number(question[1]), number(question[2]), question[3]);
                yield "ok";
            }
            case "complete" -> {
                load.complete(number(question[1]), number(question[2]), question[3], Long.parseLong(question[4]));
                yield "ok";
            }
            // a case and its first task, using FaultTestNode's request names
            case "apply" -> load.file(0, Long.parseLong(question[1]));
            case "task" -> load.findInCase(0, 0, question[1]);
            case "finish" -> {
                load.complete(0, 0, question[1], 0);
                yield "ok";
            }
            case "compiled" ->
                Long.toString(ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
            default -> itself.apply(question);
        };
    }

    private static int number(String word) {
        return Integer.parseInt(word);
    }
}

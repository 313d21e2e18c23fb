package org.chancery.perf.cluster;

import static java.lang.Integer.parseInt;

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
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.faults.BenchNodeServer;
import org.chancery.perf.faults.CrashTestNode;
import org.chancery.perf.faults.NodeResponse;
import org.chancery.perf.faults.UnixSocketRpc;
import org.chancery.perf.gate.EngineVariant;
import org.chancery.perf.gate.RegistrationWorkload;

/**
 * An engine process under load: a cluster node or standalone Operaton. Clients send space-separated requests over a
 * {@link UnixSocketRpc}, one action at a time; see {@link #execute}.
 *
 * @param nodeRequests handles requests about the node itself
 */
public record LoadTestNode(RegistrationWorkload load, Function<String[], String> nodeRequests) {

    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(4);

    /** @param args the data directory, the socket and, for standalone Operaton, the PostgreSQL URL */
    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        Path socket = Path.of(args[1]);
        if (args.length > 2) {
            LoadTestNode node = standalone(directory, args[2]);
            UnixSocketRpc.serve(
                    socket, request -> node.handle(request.split(" ")).toString());
        } else {
            serve(directory, socket);
        }
    }

    private static void serve(Path directory, Path socket) throws IOException {
        EngineConfig config =
                EngineVariant.config(CrashTestNode.database(directory)).withDataDirectory(directory.resolve("engine"));
        BenchNodeServer node = new BenchNodeServer(
                BenchNodeServer.ledgerConfig(directory),
                SyntheticDivisions.extendConfig(Integer.getInteger(SyntheticDivisions.COUNT_PROPERTY, 0), config));
        Engine engine = node.engine();
        ReplayTimer replay = new ReplayTimer(engine, directory.resolve("replayed"));
        LoadTestNode loaded = new LoadTestNode(
                new RegistrationWorkload(engine.cases(), engine.tasks()), request -> switch (request[0]) {
                    case "replay" ->
                        replay.measureSeconds().map(Object::toString).orElse(ReplayTimer.NO_STANDBY);
                    case "tamper" -> tamper(config.database(), parseInt(request[1]));
                    default -> node.handleNodeRequest(request);
                });
        node.serve(socket, loaded::handle);
    }

    /** Changes a row directly in one of the largest tables. It picks the newest row, which a scan reaches last. */
    private static String tamper(EngineConfig.Database database, int delta) {
        try (Connection connection = DatabaseFixture.connect(database);
                Statement statement = connection.createStatement()) {
            return Integer.toString(statement.executeUpdate("update ACT_HI_VARINST set REV_ = REV_ + " + delta
                    + " where ID_ = (select ID_ from ACT_HI_VARINST order by CREATE_TIME_ desc, ID_ limit 1)"));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Starts standalone Operaton. The services require a ledger, but this workload never reads it, so it is closed
     * immediately.
     */
    private static LoadTestNode standalone(Path directory, String jdbcUrl) throws Exception {
        EngineConfig.Database database = new EngineConfig.Database.Postgres(jdbcUrl, PostgresServer.USER, "");
        try (LedgerNode unused = LedgerNode.start(
                new LedgerNodeConfig("bench.chancery/unused", directory, List.of(0), APPEND_TIMEOUT, 0))) {
            EngineVariant engine =
                    EngineVariant.ungated("operaton", database, unused.ledger(), new InMemorySubjectKeyStore());
            return new LoadTestNode(new RegistrationWorkload(engine.cases(), engine.tasks()), lag -> "0");
        }
    }

    private NodeResponse handle(String[] request) {
        try {
            return NodeResponse.success(execute(request));
        } catch (RuntimeException e) {
            return new NodeResponse(NodeResponse.Kind.REJECTED, e.toString());
        }
    }

    private String execute(String[] request) {
        return switch (request[0]) {
            case "submit" -> load.submit(parseInt(request[1]), Long.parseLong(request[2]), request[3]);
            case "find" -> load.findInInbox(parseInt(request[1]), parseInt(request[2]), request[3]);
            case "find-in-case" -> load.findInCase(parseInt(request[1]), parseInt(request[2]), request[3]);
            case "claim" -> {
                load.claim(parseInt(request[1]), parseInt(request[2]), request[3]);
                yield "ok";
            }
            case "complete" -> {
                load.complete(parseInt(request[1]), parseInt(request[2]), request[3], Long.parseLong(request[4]));
                yield "ok";
            }
            // a case and its first task, using FaultTestNode's request names
            case "apply" -> load.submit(0, Long.parseLong(request[1]));
            case "task" -> load.findInCase(0, 0, request[1]);
            case "finish" -> {
                load.complete(0, 0, request[1], 0);
                yield "ok";
            }
            case "compiled" ->
                Long.toString(ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
            default -> nodeRequests.apply(request);
        };
    }
}

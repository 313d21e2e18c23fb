package org.chancery.perf.cluster;

import static java.lang.Integer.parseInt;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.function.Function;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.perf.faults.BenchNodeServer;
import org.chancery.perf.faults.CrashTestNode;
import org.chancery.perf.faults.NodeResponse;
import org.chancery.perf.faults.UnixSocketRpc;
import org.chancery.perf.gate.EngineVariant;
import org.chancery.perf.gate.RegistrationWorkload;

/**
 * A cluster node that runs business registrations. Clients send space-separated requests over a
 * {@link UnixSocketRpc}, one action at a time; see {@link #execute}.
 *
 * @param nodeRequests handles requests about the node itself
 */
public record LoadTestNode(RegistrationWorkload load, Function<String[], String> nodeRequests) {

    /** @param args the data directory and the socket */
    public static void main(String[] args) throws IOException {
        serve(Path.of(args[0]), Path.of(args[1]));
    }

    private static void serve(Path directory, Path socket) throws IOException {
        EngineConfig config =
                EngineVariant.config(CrashTestNode.database(directory)).withDataDirectory(directory.resolve("engine"));
        BenchNodeServer node = new BenchNodeServer(
                BenchNodeServer.ledgerConfig(directory),
                SyntheticDivisions.extendConfig(Integer.getInteger(SyntheticDivisions.COUNT_PROPERTY, 0), config)
                        .withArchiveDelay(Duration.ZERO));
        Engine engine = node.engine();

        LoadTestNode loaded = new LoadTestNode(
                new RegistrationWorkload(engine.cases(), engine.tasks()), request -> switch (request[0]) {
                    case "tamper" -> tamper(config.database(), parseInt(request[1]));
                    default -> node.handleNodeRequest(request);
                });
        node.serve(socket, loaded::handle);
    }

    /** Changes a row directly in one of the largest tables.  */
    private static String tamper(EngineConfig.Database database, int delta) {
        try (Connection connection = DatabaseFixture.connect(database);
                Statement statement = connection.createStatement()) {
            return Integer.toString(statement.executeUpdate("update ACT_RU_VARIABLE set REV_ = REV_ + " + delta
                    + " where ID_ = (select ID_ from ACT_RU_VARIABLE order by ID_ desc limit 1)"));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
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

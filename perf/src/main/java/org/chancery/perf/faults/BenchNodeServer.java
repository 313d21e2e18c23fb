package org.chancery.perf.faults;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.node.LedgerNode;

/** The ledger and engines of one {@link MultiProcessCluster} process, with the requests common to all workloads. */
public final class BenchNodeServer {

    private static final Actor ADMINISTRATOR =
            new Actor("p-administrator", "operations", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(2));

    private final LedgerNode ledgerNode;
    private final ShardedEngine engine;
    private volatile boolean stopping;

    /** Starts the node. The engine is named after the voter. */
    public BenchNodeServer(LedgerNodeConfig ledger, EngineConfig config) {
        this(ledger, config, _ -> CommitFailpoints.NONE);
    }

    BenchNodeServer(LedgerNodeConfig ledger, EngineConfig config, Function<Ledger, CommitFailpoints> failpoints) {
        ledgerNode = LedgerNode.start(ledger);
        String name = ledgerNode
                .ledger()
                .messaging()
                .map(members -> members.self().replace("voter", "engine"))
                .orElse(config.nodeId());
        engine = ShardedEngine.start(
                config.withNodeId(name),
                ledgerNode.ledger(),
                ledgerNode.subjectKeys(),
                failpoints.apply(ledgerNode.ledger()));
        ConformanceService.of(ledgerNode.ledger().witnesses()).startChecking(engine::newConformanceChecker);
    }

    /** Returns the ledger configuration of the node in this directory. */
    public static LedgerNodeConfig ledgerConfig(Path directory) {
        return new LedgerNodeConfig(MultiProcessCluster.ORIGIN, directory, List.of(), Duration.ofSeconds(4), 0);
    }

    /** Returns the id of a case's open task; an empty string if this node has none. */
    String findTask(String caseNumber) {
        return engine.tasks().inbox(CrashTestNode.CLERK, caseNumber).stream()
                .map(UserTaskService.Task::id)
                .findFirst()
                .orElse("");
    }

    public ShardedEngine engine() {
        return engine;
    }

    /** Returns the engine of each shard, main shard first. */
    List<Engine> shards() {
        return engine.shards().all().stream()
                .map(shard -> engine.shards().engine(shard.name()))
                .toList();
    }

    /**
     * Serves until SIGTERM. Then, like the console's server, it rejects new requests, drops running ones and closes.
     */
    public void serve(Path socket, Function<String[], NodeResponse> handler) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "node-stop"));
        UnixSocketRpc.serve(socket, request -> handle(request, handler).toString());
        System.out.println("ready");
    }

    private NodeResponse handle(String request, Function<String[], NodeResponse> handler) {
        if (stopping) {
            return new NodeResponse(NodeResponse.Kind.REJECTED, "stopping");
        }
        NodeResponse response = handler.apply(request.split(" "));
        return stopping ? new NodeResponse(NodeResponse.Kind.UNKNOWN, "connection closed") : response;
    }

    /** Closes the engine and the ledger. */
    public void stop() {
        stopping = true;
        engine.close();
        ledgerNode.close();
    }

    /** Handles a request about the node itself. */
    public String handleNodeRequest(String[] request) {
        return switch (request[0]) {
            case "role" -> role(request[1]);
            case "lag" -> Long.toString(engine.replayLag());
            case "open" -> Long.toString(engine.workload().openCases());
            case "due" -> Long.toString(engine.workload().dueJobs());
            case "differing" -> Long.toString(engine.integrity().status().differing());
            case "roster" ->
                engine.ledger()
                        .consortium()
                        .flatMap(Consortium::roster)
                        .map(MemberRoster::number)
                        .orElse(0)
                        .toString();
            case "rejected" ->
                engine.ledger().consortium().stream()
                        .flatMap(consortium -> consortium.rejectedEntries().stream())
                        .map(entry -> entry.violation().toString())
                        .collect(Collectors.joining("; ", "[", "]"));
            case "state" -> shards().stream().map(BenchNodeServer::state).collect(Collectors.joining(", "));
            case "heap" -> {
                System.gc();
                yield Long.toString(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            }
            case "add-shard" -> {
                RETRY.run(() -> addShard(request[1], request[2]));
                yield "ok";
            }
            default -> throw new IllegalArgumentException(request[0]);
        };
    }

    /** Adds a shard. This needs every node, so a late response on a busy machine becomes a retryable error. */
    private void addShard(String name, String jurisdiction) {
        try {
            engine.shards().add(ADMINISTRATOR, name, Set.of(jurisdiction));
        } catch (EngineException.NotPermitted e) {
            throw e.code().equals("shards.all-nodes") ? new EngineException.NoQuorum(e) : e;
        }
    }

    private String role(String name) {
        return engine.shards().all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(shard -> shard.engine()
                        .map(shardEngine -> shardEngine.availability().name())
                        .or(shard::startupError))
                .orElse("not started");
    }

    /** Returns a ledger's size and root, and the hash of the resulting state. Throws until that hash is available. */
    private static String state(Engine shard) {
        TreeHead head = shard.ledger().head();
        return shard.integrity()
                .status()
                .state()
                .filter(state -> state.size() == head.size())
                .map(state -> head + " " + state.total())
                .orElseThrow(() -> new EngineException.NotCurrent(null));
    }
}

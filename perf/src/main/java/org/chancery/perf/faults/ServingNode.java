package org.chancery.perf.faults;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Head;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;

/** The ledger and engines of one {@link VictimCluster} process, with the requests common to all workloads. */
public final class ServingNode {

    private static final Actor ADMINISTRATOR =
            new Actor("p-administrator", "operations", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final Insistence PATIENT = new Insistence(Duration.ofMinutes(2));

    private final Quorum quorum;
    private final ShardedEngine engine;
    private volatile boolean stopping;

    /** Starts the node. The engine is named after the voter. */
    public ServingNode(QuorumConfig ledger, EngineConfig config) {
        this(ledger, config, GateSteps.NONE);
    }

    ServingNode(QuorumConfig ledger, EngineConfig config, GateSteps steps) {
        quorum = Quorum.start(ledger);
        String name = quorum.ledger().members().orElseThrow().self().replace("voter", "engine");
        engine = ShardedEngine.start(config.named(name), quorum.ledger(), quorum.personKeys(), steps);
        quorum.ledger().witnesses().judge(engine::judge);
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
    public void serve(Path socket, Function<String[], Answer> answerer) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "node-stop"));
        LocalLine.answer(socket, question -> answer(question, answerer).toString());
        System.out.println("ready");
    }

    private Answer answer(String question, Function<String[], Answer> answerer) {
        if (stopping) {
            return new Answer(Answer.Kind.REFUSED, "stopping");
        }
        Answer answer = answerer.apply(question.split(" "));
        return stopping ? new Answer(Answer.Kind.UNKNOWN, "hung up") : answer;
    }

    private void stop() {
        stopping = true;
        engine.close();
        quorum.close();
    }

    /** Handles a request about the node itself. */
    public String told(String[] question) {
        return switch (question[0]) {
            case "role" -> role(question[1]);
            case "lag" -> Long.toString(engine.replayLag());
            case "open" -> Long.toString(engine.workload().openCases());
            case "due" -> Long.toString(engine.workload().dueJobs());
            case "differing" -> Long.toString(engine.integrity().status().differing());
            case "state" -> shards().stream().map(ServingNode::state).collect(Collectors.joining(", "));
            case "heap" -> {
                System.gc();
                yield Long.toString(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            }
            case "add-shard" -> {
                PATIENT.act(() -> addShard(question[1], question[2]));
                yield "ok";
            }
            default -> throw new IllegalArgumentException(question[0]);
        };
    }

    /** Adds a shard. This needs every node, so a late response on a busy machine becomes a retryable error. */
    private void addShard(String name, String jurisdiction) {
        try {
            engine.shards().add(ADMINISTRATOR, name, Set.of(jurisdiction));
        } catch (EngineException.NotPermitted refused) {
            throw refused.code().equals("shards.all-nodes") ? new EngineException.NoQuorum(refused) : refused;
        }
    }

    private String role(String name) {
        return engine.shards().all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .flatMap(shard ->
                        shard.engine().map(own -> own.availability().name()).or(shard::trouble))
                .orElse("not begun");
    }

    /** Returns a ledger's size and root, and the hash of the resulting state. Throws until that hash is available. */
    private static String state(Engine shard) {
        Head head = shard.ledger().head();
        return shard.integrity()
                .status()
                .state()
                .filter(state -> state.size() == head.size())
                .map(state -> head + " " + state.total())
                .orElseThrow(() -> new EngineException.NotCurrent(null));
    }
}

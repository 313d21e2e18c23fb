package org.chancery.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.TrialPorts;
import org.chancery.processes.city.CityServices;
import org.chancery.rules.TestCalendar;
import org.chancery.twin.ingest.Cabinet;

/** Three in-process nodes on PostgreSQL, each with a voter, an engine and a twin. */
final class CityCluster implements AutoCloseable {

    private static final String ORIGIN = "chancery.test/main";

    record Node(Quorum quorum, Engine engine, TwinNode twin, Cabinet.Door door) {

        Mirror mirror() {
            return twin.mirror(WatchedTown.AUDITOR);
        }

        private boolean leads() {
            return engine.availability() == Availability.OPEN
                    && twin.intake().standing().taking();
        }

        /** Closes the voter first, so that there is no leadership transfer or final commit. */
        private void die() {
            try (engine;
                    twin) {
                quorum.close();
            }
        }
    }

    /** The running nodes. */
    final List<Node> nodes = new CopyOnWriteArrayList<>();

    void start(Path folder, Clock clock) {
        List<Cluster.Seat> seats = Stream.of(1, 2, 3)
                .map(node -> new Cluster.Seat(folder.resolve("engine-" + node), "127.0.0.1", TrialPorts.next()))
                .toList();
        Cluster.found(ORIGIN, seats, Signing.PLAIN);
        List<Runnable> starts = seats.stream()
                .map(seat -> starting(seat.data(), TrialDatabase.empty(), clock))
                .toList();
        together(starts.stream());
    }

    private Runnable starting(Path data, EngineConfig.Database database, Clock clock) {
        EngineConfig config = new EngineConfig(
                        data.getFileName().toString(),
                        database,
                        clock,
                        CityServices.bundles(TestCalendar.legalClock()),
                        Map.of(),
                        true)
                .keepingIn(data.resolve("engine"));
        return () -> {
            Quorum quorum = Quorum.start(new QuorumConfig(ORIGIN, data, List.of(), Duration.ofSeconds(4), 0));
            Engine engine = ShardedEngine.start(config, quorum.ledger(), quorum.personKeys());
            Path folder = data.resolve("twin");
            TwinNode twin = TwinNode.start(new TwinConfig(folder, clock), engine);
            nodes.add(new Node(
                    quorum,
                    engine,
                    twin,
                    new Cabinet.Door(twin.intake().standing().broker(), folder)));
        };
    }

    /** Waits until there is exactly one leader, since a gate stays open briefly after leadership is lost. */
    Node leader() {
        List<Node> found = new CopyOnWriteArrayList<>();
        Until.isDone("one node leads", () -> {
            found.clear();
            nodes.stream().filter(Node::leads).forEach(found::add);
            return found.size() == 1;
        });
        return found.getFirst();
    }

    void kill(Node node) {
        nodes.remove(node);
        node.die();
    }

    private static void together(Stream<Runnable> works) {
        CompletableFuture.allOf(works.map(work -> CompletableFuture.runAsync(work, Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    @Override
    public void close() {
        together(nodes.stream().map(node -> node::die));
    }
}

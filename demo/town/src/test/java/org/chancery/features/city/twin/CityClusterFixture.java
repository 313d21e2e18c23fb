package org.chancery.features.city.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.features.city.twin.ingest.FakeRoadsideGateway;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;

/** Three in-process nodes on PostgreSQL, each with a voter, an engine and a twin. */
final class CityClusterFixture implements AutoCloseable {

    private static final String ORIGIN = "chancery.test/main";

    record Node(LedgerNode quorum, Engine engine, TwinNode twin, FakeRoadsideGateway.BrokerEndpoint endpoint) {

        TwinReadModel readModel() {
            return twin.readModel(ClosedLoopCityFixture.AUDITOR);
        }

        private boolean isLeader() {
            return engine.availability() == EngineAvailability.OPEN
                    && twin.ingest().status().accepting();
        }

        /** Closes the voter first, so that there is no leadership transfer or final commit. */
        private void crash() {
            try (engine;
                    twin) {
                quorum.close();
            }
        }
    }

    /** The running nodes. */
    final List<Node> nodes = new CopyOnWriteArrayList<>();

    void start(Path directory, Clock clock) {
        List<ClusterSetup.NodeSpec> members = Stream.of(1, 2, 3)
                .map(node -> new ClusterSetup.NodeSpec(
                        directory.resolve("engine-" + node), "127.0.0.1", PortAllocator.next()))
                .toList();
        ClusterSetup.bootstrap(ORIGIN, members, SigningConfig.ED25519_ONLY);
        List<Runnable> starts = members.stream()
                .map(member -> startTask(member.data(), DatabaseFixture.empty(), clock))
                .toList();
        runInParallel(starts.stream());
    }

    private Runnable startTask(Path data, EngineConfig.Database database, Clock clock) {
        EngineConfig config = new EngineConfig(
                        data.getFileName().toString(),
                        database,
                        clock,
                        ShippedPacks.bundlesFor("city", TestCalendar.legalClock()),
                        Map.of(),
                        true)
                .withDataDirectory(data.resolve("engine"));
        return () -> {
            LedgerNode quorum =
                    LedgerNode.start(new LedgerNodeConfig(ORIGIN, data, List.of(), Duration.ofSeconds(4), 0));
            Engine engine = ShardedEngine.start(config, quorum.ledger(), quorum.subjectKeys());
            Path directory = data.resolve("twin");
            TwinNode twin = TwinNode.start(
                    new TwinConfig(directory, clock).withTrafficModel(CannedForecaster.writeModel(data)),
                    engine,
                    CannedForecaster::new);
            nodes.add(new Node(
                    quorum,
                    engine,
                    twin,
                    new FakeRoadsideGateway.BrokerEndpoint(
                            twin.ingest().status().broker(), directory)));
        };
    }

    /** Waits until there is exactly one leader, since a gate stays open briefly after leadership is lost. */
    Node leader() {
        List<Node> found = new CopyOnWriteArrayList<>();
        TwinAwait.untilSlow("one node leads", () -> {
            found.clear();
            nodes.stream().filter(Node::isLeader).forEach(found::add);
            return found.size() == 1;
        });
        return found.getFirst();
    }

    void kill(Node node) {
        nodes.remove(node);
        node.crash();
    }

    private static void runInParallel(Stream<Runnable> tasks) {
        CompletableFuture.allOf(tasks.map(task -> CompletableFuture.runAsync(task, Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    @Override
    public void close() {
        runInParallel(nodes.stream().map(node -> node::crash));
    }
}

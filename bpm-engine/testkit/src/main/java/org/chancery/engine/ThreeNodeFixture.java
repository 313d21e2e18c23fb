package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.h2.H2Directory;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.testkit.TestJvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Starts a new in-process cluster for each test: one leader and two standbys that have caught up. */
public abstract class ThreeNodeFixture {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final String ORIGIN = "chancery.test/main";

    @TempDir
    Path temp;

    /** The running nodes by number. A node removed from this map is not stopped after the test. */
    public final Map<Integer, Node> nodes = new ConcurrentSkipListMap<>();

    public record Node(LedgerNode ledgerNode, Engine engine) {
        void stop() {
            try (ledgerNode) {
                engine.close();
            }
        }

        /** Stops the voter first, so that leadership is not transferred. */
        void crash() {
            try (engine) {
                ledgerNode.close();
            }
        }
    }

    /** Starts a node in its {@link #directory} and adds it to {@link #nodes}. */
    protected abstract void start(int node);

    @BeforeEach
    public void createCluster() throws InterruptedException {
        List<ClusterSetup.NodeSpec> seats = Stream.of(1, 2, 3)
                .map(node -> new ClusterSetup.NodeSpec(directory(node), "127.0.0.1", PortAllocator.next()))
                .toList();
        ClusterSetup.bootstrap(ORIGIN, seats, SigningConfig.ED25519_ONLY);
        CompletableFuture.allOf(Stream.of(1, 2, 3)
                        .map(node -> CompletableFuture.runAsync(() -> start(node), Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();
        await( // a node that became leader after startup deploys the services in the background
                "services at each node",
                () -> nodes.values().stream()
                        .noneMatch(node -> node.engine().models().services().isEmpty()));
        nodes.values().forEach(node -> node.engine().catchUp(TIMEOUT));
    }

    @AfterEach
    public void stop() {
        nodes.values().forEach(Node::stop);
    }

    public Path directory(int node) {
        return temp.resolve("node-" + node);
    }

    public LedgerNodeConfig config(int node) {
        return config(directory(node));
    }

    public static LedgerNodeConfig config(Path directory) {
        return new LedgerNodeConfig(ORIGIN, directory, List.of(), Duration.ofSeconds(4), 0);
    }

    public int leader() throws InterruptedException {
        return awaitNodesWith(EngineAvailability.OPEN, 1).getFirst();
    }

    /**
     * Moves node 1 to a process of its own, which a test can kill, and makes it the leader.
     *
     * @param main runs the node from the directory in its first argument
     */
    public Process forkFirstNodeAsLeader(Class<?> main) throws IOException, InterruptedException {
        nodes.remove(1).stop();
        List<String> command = TestJvm.command(main);
        command.add(directory(1).toString());
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        for (int attempt = 0; attempt < 100; attempt++) {
            Thread.sleep(Duration.ofSeconds(3));
            if (isFirstNodeLeader()) {
                return process;
            }
            try {
                members()
                        .filter(member -> member.leader().equals(Optional.of(member.self())))
                        .forEach(ClusterMessaging::transferLeadership);
            } catch (RuntimeException notReady) {
                // node 1 may still be starting
            }
        }
        process.destroyForcibly();
        throw new AssertionError("node 1 did not become the leader");
    }

    public boolean isFirstNodeLeader() {
        return members().allMatch(member -> member.leader().equals(Optional.of("voter-1")));
    }

    private Stream<ClusterMessaging> members() {
        return nodes.values().stream()
                .map(node -> node.ledgerNode().ledger().messaging().orElseThrow());
    }

    public List<Engine> standbys() throws InterruptedException {
        return awaitNodesWith(EngineAvailability.STANDBY, nodes.size() - 1).stream()
                .map(node -> nodes.get(node).engine())
                .toList();
    }

    /** Waits for the exact count, because a gate stays open briefly after its node loses leadership. */
    private List<Integer> awaitNodesWith(EngineAvailability wanted, int count) throws InterruptedException {
        List<Integer> found = new ArrayList<>();
        await(count + " nodes that are " + wanted, () -> {
            found.clear();
            nodes.forEach((number, node) -> {
                if (node.engine().availability() == wanted) {
                    found.add(number);
                }
            });
            return found.size() == count;
        });
        return found;
    }

    /** Waits until each standby has replicated the leader's log and applied it to its database. */
    void catchUp() {
        nodes.values()
                .forEach(node -> assertThat(node.engine().catchUp(TIMEOUT)).isTrue());
    }

    public void assertNodesConsistent() throws InterruptedException {
        awaitEqual("heads", engine -> engine.ledger().head());
        catchUp();
        for (Node node : nodes.values()) {
            AuditReport report = node.engine().audit(AUDITOR);
            assertThat(report.differences()).isEmpty();
            assertThat(report.rows()).isPositive();
        }
        awaitEqual("state hashes", engine -> engine.integrity().status().state());
        for (Engine standby : standbys()) {
            await(
                    "it compares its state with the leader's",
                    () -> !standby.integrity().status().nodes().isEmpty());
            assertThat(standby.integrity().status().isConsistent()).isTrue();
        }
    }

    /** Modifies a node's H2 database directly, bypassing the engine. */
    void executeBypassingGate(int node, String change) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        new H2Directory(directory(node).resolve("engine/h2")).url(), "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute(change);
        }
    }

    void awaitEqual(String what, Function<Engine, ?> property) throws InterruptedException {
        await(
                "equal " + what,
                () -> nodes.values().stream()
                                .map(Node::engine)
                                .map(property)
                                .distinct()
                                .count()
                        == 1);
    }

    public static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}

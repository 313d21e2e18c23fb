package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.h2.H2Folder;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.TrialPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Starts a new in-process cluster for each test: one leader and two standbys that have caught up. */
abstract class OnThreeNodes {

    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final String ORIGIN = "chancery.test/main";

    @TempDir
    Path temp;

    /** The running nodes by number. A node removed from this map is not stopped after the test. */
    final Map<Integer, Node> nodes = new ConcurrentSkipListMap<>();

    record Node(Quorum quorum, Engine engine) {
        void stop() {
            try (quorum) {
                engine.close();
            }
        }

        /** Stops the voter first, so that leadership is not transferred. */
        void die() {
            try (engine) {
                quorum.close();
            }
        }
    }

    /** Starts a node in its {@link #folder} and adds it to {@link #nodes}. */
    abstract void start(int node);

    @BeforeEach
    void found() throws InterruptedException {
        List<Cluster.Seat> seats = Stream.of(1, 2, 3)
                .map(node -> new Cluster.Seat(folder(node), "127.0.0.1", TrialPorts.next()))
                .toList();
        Cluster.found(ORIGIN, seats, Signing.PLAIN);
        CompletableFuture.allOf(Stream.of(1, 2, 3)
                        .map(node -> CompletableFuture.runAsync(() -> start(node), Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();
        await( // a node that became leader after startup deploys the services in the background
                "services at each node",
                () -> nodes.values().stream()
                        .noneMatch(node -> node.engine().models().services().isEmpty()));
        nodes.values().forEach(node -> node.engine().catchUp(PATIENCE));
    }

    @AfterEach
    void stop() {
        nodes.values().forEach(Node::stop);
    }

    Path folder(int node) {
        return temp.resolve("node-" + node);
    }

    QuorumConfig config(int node) {
        return new QuorumConfig(ORIGIN, folder(node), List.of(), Duration.ofSeconds(4), 0);
    }

    int leader() throws InterruptedException {
        return thoseThatAre(Availability.OPEN, 1).getFirst();
    }

    List<Engine> standbys() throws InterruptedException {
        return thoseThatAre(Availability.STANDBY, nodes.size() - 1).stream()
                .map(node -> nodes.get(node).engine())
                .toList();
    }

    /** Waits for the exact count, because a gate stays open briefly after its node loses leadership. */
    private List<Integer> thoseThatAre(Availability wanted, int count) throws InterruptedException {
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
                .forEach(node -> assertThat(node.engine().catchUp(PATIENCE)).isTrue());
    }

    void agree() throws InterruptedException {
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
            assertThat(standby.integrity().status().agrees()).isTrue();
        }
    }

    /** Modifies a node's H2 database directly, bypassing the engine. */
    void behind(int node, String change) throws SQLException {
        try (Connection beside =
                        DriverManager.getConnection(new H2Folder(folder(node).resolve("engine/h2")).url(), "sa", "");
                Statement statement = beside.createStatement()) {
            statement.execute(change);
        }
    }

    void awaitEqual(String what, Function<Engine, ?> shown) throws InterruptedException {
        await(
                "equal " + what,
                () -> nodes.values().stream()
                                .map(Node::engine)
                                .map(shown)
                                .distinct()
                                .count()
                        == 1);
    }

    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}

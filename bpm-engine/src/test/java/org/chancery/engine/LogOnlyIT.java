package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.LicenceNode.until;
import static org.chancery.engine.MovingNode.EAST;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.TrialPorts;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two engine nodes with a third node that has never had a database. */
@Tag(Suite.CLUSTER)
class LogOnlyIT {

    private static final String ORIGIN = "chancery.test/main";
    private static final Actor OTHER = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final List<String> ORDER = List.of("role voter-3 log-only");

    @TempDir
    private Path temp;

    private final Map<Integer, Quorum> voters = new ConcurrentHashMap<>();
    private final Map<Integer, ShardedEngine> engines = new ConcurrentHashMap<>();

    /**
     * The third node starts later: it cannot write the first record, and in production it would have an engine until
     * its role changes.
     */
    @BeforeEach
    void start() {
        Cluster.found(ORIGIN, List.of(seat(1), seat(2), seat(3)), Signing.PLAIN);
        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> startEngine(2), Thread.ofPlatform()::start);
        startEngine(1);
        other.join();
    }

    @AfterEach
    void stop() {
        voters.values().forEach(Quorum::close);
        engines.values().forEach(Engine::close);
    }

    @Test
    void whenTheLeaderDiesCasesOfEveryShardAreDecidedAndSealed() throws Exception {
        Ledger third = startVoter(3).ledger();
        try (LogOnlyNode node = LogOnlyNode.start(third)) {
            until("the order", this::isOrdered);
            Moving.PATIENT.addShard(engines.get(1).shards(), EAST, "31");
            until("the shard", () -> engines.values().stream().allMatch(LogOnlyIT::runsBothShards));
            until(
                    "the third one has it",
                    () -> third.sides()
                            .ledger(EAST)
                            .filter(east -> east.head().size() > 0)
                            .isPresent());

            int leader = engines.get(1).availability() == Availability.OPEN ? 1 : 2;
            voters.remove(leader).close(); // closed first, so that leadership is not transferred
            engines.remove(leader).close();

            ShardedEngine left = engines.get(3 - leader);
            String arrival = Moving.file(left, FOUNDER, "arrive", Moving.form("unknown", "65", ""));
            for (String district : List.of("65", "31")) {
                String number = Moving.file(left, FOUNDER, "leave", Moving.form("oak-" + district, district, arrival));
                Moving.decide(left, number, "granted");
                until("two judges", () -> left.seals().of(AUDITOR, number).state() == Seals.State.SEALED);
            }
            assertThat(left.ledger().status().peers().getLast().kind()).isEqualTo("log-only");
            byte[] version = ByteBuffer.allocate(Integer.BYTES).putInt(1).array();
            assertThat(left.ledger().members().orElseThrow().ask("voter-3", "schema", version, LicenceNode.PATIENCE))
                    .as("what an upgrade asks of every node")
                    .isNotEmpty();
        }
    }

    private static boolean runsBothShards(ShardedEngine engine) {
        return engine.shards().all().stream()
                        .filter(shard -> shard.engine().isPresent())
                        .count()
                == 2;
    }

    /** Nodes that just started may count as unreachable. Assigning the same role twice is allowed. */
    private boolean isOrdered() {
        try {
            Moving.PATIENT.act(() -> {
                engines.get(1).catchUp(LicenceNode.PATIENCE);
                String number = engines.get(1).nodes().propose(ADMIN, ORDER);
                engines.get(2).catchUp(LicenceNode.PATIENCE);
                engines.get(2).nodes().confirm(OTHER, number, ORDER);
            });
            return true;
        } catch (EngineException.NotPermitted refused) {
            assertThat(refused.code()).isEqualTo("nodes.no-quorum");
            return false;
        }
    }

    private Cluster.Seat seat(int node) {
        return new Cluster.Seat(temp.resolve("node-" + node), "127.0.0.1", TrialPorts.next());
    }

    private Quorum startVoter(int node) {
        Path folder = temp.resolve("node-" + node);
        voters.put(node, Quorum.start(new QuorumConfig(ORIGIN, folder, List.of(), Duration.ofSeconds(4), 0)));
        return voters.get(node);
    }

    private void startEngine(int node) {
        Quorum quorum = startVoter(node);
        EngineConfig config = Moving.config("engine-" + node, temp.resolve("engine-" + node), context -> {})
                .withTimers(TestTimers.FAST);
        engines.put(node, ShardedEngine.start(config, quorum.ledger(), quorum.personKeys()));
        quorum.ledger().witnesses().judge(engines.get(node)::judge);
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.LicenceNodeFixture.awaitCondition;
import static org.chancery.engine.ShardedNodeFixture.EAST;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.LogOnlyNode;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two engine nodes with a third node that has never had a database. */
@Tag(Suite.CLUSTER)
class LogOnlyNodeIT {

    private static final String ORIGIN = "chancery.test/main";
    private static final Actor OTHER = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final List<String> ROLE_CHANGE = List.of("role voter-3 log-only");

    @TempDir
    private Path temp;

    private final Map<Integer, LedgerNode> voters = new ConcurrentHashMap<>();
    private final Map<Integer, ShardedEngine> engines = new ConcurrentHashMap<>();

    /**
     * The third node starts later: it cannot write the first record, and in production it would have an engine until
     * its role changes.
     */
    @BeforeEach
    void start() {
        ClusterSetup.bootstrap(ORIGIN, List.of(nodeSpec(1), nodeSpec(2), nodeSpec(3)), SigningConfig.ED25519_ONLY);
        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> startEngine(2), Thread.ofPlatform()::start);
        startEngine(1);
        other.join();
    }

    @AfterEach
    void stop() {
        voters.values().forEach(LedgerNode::close);
        engines.values().forEach(Engine::close);
    }

    @Test
    void casesOfEveryShardAreDecidedAndCertifiedAfterFailover() throws Exception {
        Ledger third = startVoter(3).ledger();
        try (LogOnlyNode node = LogOnlyNode.start(third)) {
            awaitCondition("the order", this::tryChangeRole);
            RelocationServiceFixture.RETRY.addShard(engines.get(1).shards(), EAST, "31");
            awaitCondition("the shard", () -> engines.values().stream().allMatch(LogOnlyNodeIT::runsBothShards));
            awaitCondition(
                    "the third one has it",
                    () -> third.sideLedgers()
                            .ledger(EAST)
                            .filter(east -> east.head().size() > 0)
                            .isPresent());

            int leader = engines.get(1).availability() == EngineAvailability.OPEN ? 1 : 2;
            voters.remove(leader).close(); // closed first, so that leadership is not transferred
            engines.remove(leader).close();

            ShardedEngine survivor = engines.get(3 - leader);
            String arrival = RelocationServiceFixture.submit(
                    survivor, FOUNDER, "arrive", RelocationServiceFixture.form("unknown", "65", ""));
            for (String district : List.of("65", "31")) {
                String number = RelocationServiceFixture.submit(
                        survivor,
                        FOUNDER,
                        "leave",
                        RelocationServiceFixture.form("oak-" + district, district, arrival));
                RelocationServiceFixture.decide(survivor, number, "granted");
                awaitCondition(
                        "two judges",
                        () -> survivor.certifications().get(AUDITOR, number).state()
                                == CaseCertificationService.State.CERTIFIED);
            }
            assertThat(survivor.ledger().status().peers().getLast().kind()).isEqualTo("log-only");
            byte[] module = SchemaModules.CORE.getBytes(StandardCharsets.US_ASCII);
            byte[] version = ByteBuffer.allocate(Integer.BYTES + module.length)
                    .putInt(1)
                    .put(module)
                    .array();
            assertThat(survivor.ledger()
                            .messaging()
                            .orElseThrow()
                            .request("voter-3", "schema", version, LicenceNodeFixture.TIMEOUT))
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
    private boolean tryChangeRole() {
        try {
            RelocationServiceFixture.RETRY.run(() -> {
                engines.get(1).catchUp(LicenceNodeFixture.TIMEOUT);
                String number = engines.get(1).nodes().propose(ADMIN, ROLE_CHANGE);
                engines.get(2).catchUp(LicenceNodeFixture.TIMEOUT);
                engines.get(2).nodes().confirm(OTHER, number, ROLE_CHANGE);
            });
            return true;
        } catch (EngineException.NotPermitted rejected) {
            assertThat(rejected.code()).isEqualTo("nodes.no-quorum");
            return false;
        }
    }

    private ClusterSetup.NodeSpec nodeSpec(int node) {
        return new ClusterSetup.NodeSpec(temp.resolve("node-" + node), "127.0.0.1", PortAllocator.next());
    }

    private LedgerNode startVoter(int node) {
        Path directory = temp.resolve("node-" + node);
        voters.put(
                node, LedgerNode.start(new LedgerNodeConfig(ORIGIN, directory, List.of(), Duration.ofSeconds(4), 0)));
        return voters.get(node);
    }

    private void startEngine(int node) {
        LedgerNode ledgerNode = startVoter(node);
        EngineConfig config = RelocationServiceFixture.config(
                        "engine-" + node, temp.resolve("engine-" + node), context -> {})
                .withTimers(TestTimers.FAST);
        engines.put(node, ShardedEngine.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys()));
        ConformanceService.of(ledgerNode.ledger().witnesses()).startChecking(engines.get(node)::newConformanceChecker);
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.RelocationServiceFixture.decide;
import static org.chancery.engine.RelocationServiceFixture.form;
import static org.chancery.engine.RelocationServiceFixture.steps;
import static org.chancery.engine.RelocationServiceFixture.variable;
import static org.chancery.engine.ShardedNodeFixture.EAST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests three nodes with two shards. Requests go to a node that does not lead the additional shard. */
@Tag(Suite.CLUSTER)
class ShardedClusterIT extends ThreeNodeFixture {

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        EngineConfig config = RelocationServiceFixture.config(
                        "engine-" + node, directory(node).resolve("engine"), context -> {})
                .withTimers(TestTimers.FAST);
        nodes.put(
                node, new Node(ledgerNode, ShardedEngine.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())));
    }

    private ShardedEngine engine(int node) {
        return (ShardedEngine) nodes.get(node).engine();
    }

    /** Reports where it was executed. */
    public interface LocationService extends AtMostOnceService {
        @Permission(Permission.Check.NODE)
        @Command("test.locate")
        Optional<String> locate();
    }

    private record LocalLocationService(Engine shard, int node) implements LocationService {
        @Override
        public Optional<String> locate() {
            return Optional.of(shard.ledger().status().origin() + " on " + node);
        }

        @Override
        public boolean isWritable() {
            return shard.availability() == EngineAvailability.OPEN;
        }

        @Override
        public boolean shouldForward() {
            return true;
        }
    }

    private void registerLocationService(int node) {
        engine(node).register(LocationService.class, shard -> new LocalLocationService(shard, node));
    }

    @Test
    void caseIsDecidedCertifiedAndReportedDespiteShardFailover() throws Exception {
        registerLocationService(2); // before the shard exists
        RelocationServiceFixture.RETRY.addShard(engine(1).shards(), EAST, "31");
        await(
                "all know of it",
                () -> nodes.keySet().stream()
                        .allMatch(node -> engine(node).shards().all().size() == 2));
        int dying = 2; // the first additional shard prefers the second node as leader
        ShardedEngine entryNode = engine(3);
        String recipient = RelocationServiceFixture.submit(entryNode, FOUNDER, "arrive", form("unknown", "65", ""));
        String sender = RelocationServiceFixture.submit(entryNode, FOUNDER, "leave", form("oak", "31", recipient));
        String rival = RelocationServiceFixture.submit(entryNode, FOUNDER, "leave", form("oak", "31", ""));
        decide(entryNode, sender, "granted");

        LicenceNodeFixture.await(
                RelocationServiceFixture.RETRY.call(() -> engine(dying).shards().engine(EAST)),
                EngineAvailability.OPEN);
        registerLocationService(3); // after it has started
        Engine east = entryNode.shards().engine(EAST);
        assertThat(east.service(LocationService.class).locate())
                .as("an at-most-once command runs on its shard's leader")
                .contains(east.ledger().status().origin() + " on 2");
        nodes.remove(dying).crash();
        decide(entryNode, recipient, "granted");
        decide(entryNode, rival, "granted");
        await(
                "the delivery",
                () -> !steps(entryNode, sender, "message-delivered").isEmpty());
        start(dying);

        ShardedEngine back = engine(dying);
        back.catchUp(TIMEOUT);
        assertThat(steps(back, recipient, "message-received")).hasSize(1);
        assertThat(Stream.of(sender, rival).map(number -> variable(back, number, "named")))
                .containsExactly(true, false);
        assertThat(Stream.of(sender, rival).map(number -> variable(back, number, "serial")))
                .containsExactly(1L, 2L);
        assertThat(Stream.of(sender, rival).map(number -> variable(back, number, "licence")))
                .containsExactly("L-000001", "L-000002");
        await(
                "the seal",
                () -> entryNode.certifications().get(AUDITOR, sender).state()
                        == CaseCertificationService.State.CERTIFIED);
        for (int node : nodes.keySet()) {
            engine(node)
                    .shards()
                    .all()
                    .forEach(shard -> LicenceNodeFixture.assertMatchesLedger(
                            shard.engine().orElseThrow()));
        }
    }
}

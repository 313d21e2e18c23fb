package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.Moving.decide;
import static org.chancery.engine.Moving.form;
import static org.chancery.engine.Moving.steps;
import static org.chancery.engine.Moving.variable;
import static org.chancery.engine.MovingNode.EAST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.util.stream.Stream;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests three nodes with two shards. Requests go to a node that does not lead the additional shard. */
@Tag(Suite.CLUSTER)
class ShardedClusterIT extends OnThreeNodes {

    @Override
    void start(int node) {
        Quorum quorum = Quorum.start(config(node));
        EngineConfig config = Moving.config("engine-" + node, folder(node).resolve("engine"), context -> {})
                .withTimers(TestTimers.FAST);
        nodes.put(node, new Node(quorum, ShardedEngine.start(config, quorum.ledger(), quorum.personKeys())));
    }

    private ShardedEngine engine(int node) {
        return (ShardedEngine) nodes.get(node).engine();
    }

    @Test
    void aCaseIsDecidedSealedAndHeardOfThoughItsShardsLeaderDies() throws Exception {
        Moving.PATIENT.addShard(engine(1).shards(), EAST, "31");
        await(
                "all know of it",
                () -> nodes.keySet().stream()
                        .allMatch(node -> engine(node).shards().all().size() == 2));
        int dying = 2; // the first additional shard prefers the second node as leader
        ShardedEngine office = engine(3);
        String recipient = Moving.file(office, FOUNDER, "arrive", form("unknown", "65", ""));
        String sender = Moving.file(office, FOUNDER, "leave", form("oak", "31", recipient));
        String rival = Moving.file(office, FOUNDER, "leave", form("oak", "31", ""));
        decide(office, sender, "granted");

        LicenceNode.await(Moving.PATIENT.on(() -> engine(dying).shards().engine(EAST)), Availability.OPEN);
        nodes.remove(dying).die();
        decide(office, recipient, "granted");
        decide(office, rival, "granted");
        await("the delivery", () -> !steps(office, sender, "message-delivered").isEmpty());
        start(dying);

        ShardedEngine back = engine(dying);
        back.catchUp(PATIENCE);
        assertThat(steps(back, recipient, "message-received")).hasSize(1);
        assertThat(Stream.of(sender, rival).map(number -> variable(back, number, "named")))
                .containsExactly(true, false);
        assertThat(Stream.of(sender, rival).map(number -> variable(back, number, "serial")))
                .containsExactly(1L, 2L);
        await("the seal", () -> office.seals().of(AUDITOR, sender).state() == Seals.State.SEALED);
        for (int node : nodes.keySet()) {
            engine(node)
                    .shards()
                    .all()
                    .forEach(shard -> LicenceNode.agrees(shard.engine().orElseThrow()));
        }
    }
}

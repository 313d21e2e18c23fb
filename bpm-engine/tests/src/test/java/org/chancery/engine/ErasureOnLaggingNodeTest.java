package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.ShardedNodeFixture.EAST;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OFFICER;

import java.nio.file.Path;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.ShardedEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that may lag in one shard cannot know whether the applicant has applied there since the request. */
class ErasureOnLaggingNodeTest {

    private volatile boolean partitioned;

    @Test
    void noErasureIsConfirmedUntilTheNodeHasCaughtUpInEveryShard(@TempDir Path directory) {
        InMemoryLedger main = new InMemoryLedger();
        InMemorySideLedgers sides = new InMemorySideLedgers();
        main.sides(sides);
        ((InMemoryLedger) sides.ledger(EAST).orElseThrow()).members(new FakeClusterMembership() {
            @Override
            public boolean confirmLeadership() {
                return !partitioned;
            }
        });
        try (ShardedEngine engine = ShardedEngine.start(
                RelocationServiceFixture.config("engine-1", directory, context -> {}),
                main,
                new InMemorySubjectKeyStore())) {
            RelocationServiceFixture.RETRY.addShard(engine.shards(), EAST, "31");
            RelocationServiceFixture.RETRY.call(() -> engine.shards().engine(EAST));
            String number = RelocationServiceFixture.submit(
                    engine, FOUNDER, "leave", RelocationServiceFixture.form("lime", "65", ""));
            RelocationServiceFixture.decide(engine, number, "granted");
            ErasureService erasures = engine.erasures();
            String id = erasures.request(
                    FOUNDER, number, FOUNDER.personId(), ErasureService.LegalBasis.PERSON_REQUEST, false);

            partitioned = true;
            assertThatThrownBy(() -> erasures.confirm(OFFICER, id)).isInstanceOf(EngineException.NotCurrent.class);
            assertThat(erasures.list(OFFICER))
                    .map(ErasureService.Erasure::state)
                    .containsExactly(ErasureService.State.REQUESTED);

            partitioned = false;
            assertThat(erasures.confirm(OFFICER, id).state()).isEqualTo(ErasureService.State.ERASED);
        }
    }
}

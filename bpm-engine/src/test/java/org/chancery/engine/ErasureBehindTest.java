package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.MovingNode.EAST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.OFFICER;

import java.nio.file.Path;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that may lag in one shard cannot know whether the applicant has applied there since the request. */
class ErasureBehindTest {

    private volatile boolean cutOff;

    @Test
    void noErasureIsConfirmedUntilTheNodeHasCaughtUpInEveryShard(@TempDir Path folder) {
        InMemoryLedger main = new InMemoryLedger();
        InMemorySides sides = new InMemorySides();
        main.sides(sides);
        ((InMemoryLedger) sides.ledger(EAST).orElseThrow()).members(new TrialRoster() {
            @Override
            public boolean confirmsLead() {
                return !cutOff;
            }
        });
        try (ShardedEngine engine =
                ShardedEngine.start(Moving.config("engine-1", folder, context -> {}), main, new KeysInMemory())) {
            Moving.PATIENT.addShard(engine.shards(), EAST, "31");
            Moving.PATIENT.on(() -> engine.shards().engine(EAST));
            String number = Moving.file(engine, FOUNDER, "leave", Moving.form("lime", "65", ""));
            Moving.decide(engine, number, "granted");
            Erasures erasures = engine.erasures();
            String id = erasures.request(FOUNDER, number, FOUNDER.personId(), Erasures.Ground.PERSON_REQUEST, false);

            cutOff = true;
            assertThatThrownBy(() -> erasures.confirm(OFFICER, id)).isInstanceOf(EngineException.NotCurrent.class);
            assertThat(erasures.list(OFFICER)).map(Erasures.Erasure::state).containsExactly(Erasures.State.REQUESTED);

            cutOff = false;
            assertThat(erasures.confirm(OFFICER, id).state()).isEqualTo(Erasures.State.ERASED);
        }
    }
}

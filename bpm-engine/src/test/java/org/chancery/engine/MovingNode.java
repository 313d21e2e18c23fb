package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ADMIN;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TestTimers;

/**
 * A node that runs {@link Moving}, with in-memory ledgers and keys that outlive it. The east shard holds the districts
 * with the prefix 31.
 */
final class MovingNode implements AutoCloseable {

    static final String EAST = "east";

    final KeysInMemory keys = new KeysInMemory();
    volatile Work welcome = context -> {};

    private final InMemoryLedger main = new InMemoryLedger();
    private final InMemorySides sides = new InMemorySides();
    private final Path folder;
    private ShardedEngine engine;

    MovingNode(Path folder) {
        this.folder = folder;
        main.sides(sides);
        start();
        engine.shards().add(ADMIN, EAST, Set.of("31"));
        shard(EAST);
    }

    /** Starts on empty databases, so all state is rebuilt from the ledgers. */
    void start() {
        Path anew = folder.resolve(UUID.randomUUID().toString());
        engine = ShardedEngine.start(
                Moving.config("engine-1", anew, context -> welcome.run(context)).withTimers(TestTimers.FAST),
                main,
                keys);
    }

    ShardedEngine engine() {
        return engine;
    }

    Engine shard(String name) {
        return Moving.PATIENT.on(() -> engine.shards().engine(name));
    }

    InMemoryLedger ledger(String shard) {
        return shard.equals(Shards.MAIN)
                ? main
                : (InMemoryLedger) sides.ledger(shard).orElseThrow();
    }

    /** Asserts that each database matches its ledger (I3) and that all records are conformant (I5). */
    void isInOrder() {
        for (Shards.Shard shard : engine.shards().all()) {
            LicenceNode.agrees(shard(shard.name()));
            assertThat(EngineNode.conformance(ledger(shard.name()), Locale.ENGLISH, Clock.systemUTC())
                            .remarks())
                    .filteredOn(
                            remark -> remark.kind() != ConformanceReport.Kind.OMISSION) // these models have no legal clock
                    .isEmpty();
        }
    }

    @Override
    public void close() {
        engine.close();
    }
}

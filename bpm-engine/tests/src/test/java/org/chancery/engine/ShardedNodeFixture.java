package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;

/**
 * A node that runs {@link RelocationServiceFixture}, with in-memory ledgers and keys that outlive it. The east shard
 * holds the districts with the prefix 31.
 */
final class ShardedNodeFixture implements AutoCloseable {

    static final String EAST = "east";

    final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();
    volatile ServiceTaskHandler welcome = context -> {};

    private final InMemoryLedger main = new InMemoryLedger();
    private final InMemorySideLedgers sides = new InMemorySideLedgers();
    private final Path directory;
    private ShardedEngine engine;

    ShardedNodeFixture(Path directory) {
        this.directory = directory;
        main.sides(sides);
        start();
        engine.shards().add(ADMIN, EAST, Set.of("31"));
        shard(EAST);
    }

    /** Starts on empty databases, so all state is rebuilt from the ledgers. */
    void start() {
        Path freshDirectory = directory.resolve(UUID.randomUUID().toString());
        engine = ShardedEngine.start(
                RelocationServiceFixture.config("engine-1", freshDirectory, context -> welcome.run(context))
                        .withTimers(TestTimers.FAST),
                main,
                keys);
    }

    ShardedEngine engine() {
        return engine;
    }

    Engine shard(String name) {
        return RelocationServiceFixture.RETRY.call(() -> engine.shards().engine(name));
    }

    InMemoryLedger ledger(String shard) {
        return shard.equals(ShardRegistry.MAIN)
                ? main
                : (InMemoryLedger) sides.ledger(shard).orElseThrow();
    }

    /** Asserts that each database matches its ledger (I3) and that all records are conformant (I5). */
    void assertConsistentAndConformant() {
        for (ShardRegistry.Shard shard : engine.shards().all()) {
            LicenceNodeFixture.assertMatchesLedger(shard(shard.name()));
            assertThat(EngineNode.checkConformance(ledger(shard.name()), Locale.ENGLISH, Clock.systemUTC())
                            .findings())
                    .filteredOn(finding ->
                            finding.kind() != ConformanceReport.Kind.OMISSION) // these models have no legal clock
                    .isEmpty();
        }
    }

    @Override
    public void close() {
        engine.close();
    }
}

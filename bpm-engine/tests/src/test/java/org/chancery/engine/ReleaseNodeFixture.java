package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.Ledger;

/** A node with two shards and a manual clock, on which services are created on demand. */
final class ReleaseNodeFixture implements AutoCloseable {

    static final String WEST = "65";
    static final String EAST = "31";

    final StatisticsModels.ManualClock clock = new StatisticsModels.ManualClock();
    final ShardedEngine engine;
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final InMemorySideLedgers sides = new InMemorySideLedgers();
    private int services;

    ReleaseNodeFixture(Path directory) {
        ledger.sides(sides);
        engine = ShardedEngine.start(
                ReleaseWorkflowFixture.config("engine-1", directory, clock, ReleaseWorkflowFixture.files("permit")),
                ledger,
                new InMemorySubjectKeyStore());
        engine.shards().add(ADMIN, "east", Set.of(EAST));
        RelocationServiceFixture.RETRY.call(() -> engine.shards().engine("east"));
    }

    ReleaseWorkflowFixture newService() {
        return new ReleaseWorkflowFixture(engine, "permit" + ++services).releaseFirstVersion();
    }

    /** Forces new terms while waiting, because a new leader runs its background tasks immediately. */
    void awaitCondition(String description, BooleanSupplier condition) throws InterruptedException {
        AtomicInteger polls = new AtomicInteger();
        LicenceNodeFixture.awaitCondition(description, () -> {
            boolean holds = condition.getAsBoolean();
            if (!holds && Integer.bitCount(polls.incrementAndGet()) == 1) {
                ledger.nextTerm();
                ((InMemoryLedger) sides.ledger("east").orElseThrow()).nextTerm();
            }
            return holds;
        });
        awaitOpen(ShardRegistry.MAIN);
        awaitOpen("east");
    }

    /** Waits for the new term's barrier first, because a gate stays open until it notices that its term is over. */
    private void awaitOpen(String name) throws InterruptedException {
        Engine shard = engine.shards().engine(name);
        Ledger log = shard.ledger();
        long term = log.writableTerm().orElseThrow();
        BooleanSupplier hasBarrier = () -> log.leaf(log.head().size() - 1).term() == term;
        LicenceNodeFixture.awaitCondition("the barrier of term " + term, hasBarrier);
        LicenceNodeFixture.await(shard, EngineAvailability.OPEN);
    }

    /** Asserts that the rows match the ledgers and that the witnesses find nothing, then stops. */
    @Override
    public void close() {
        try (ShardedEngine stopping = engine) {
            for (String shard : List.of(ShardRegistry.MAIN, "east")) {
                Engine one = stopping.shards().engine(shard);
                LicenceNodeFixture.assertMatchesLedger(one);
                ConformanceChecker checker = one.newConformanceChecker();
                assertThat(one.ledger().leaves(0, one.ledger().head().size()).stream()
                                .flatMap(leaf ->
                                        checker.check(leaf.index(), one.ledger().record(leaf)).stream())
                                .filter(finding -> !(finding instanceof ConformanceFinding.Conformant)))
                        .isEmpty();
            }
        }
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ADMIN;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;

/** A node with two shards and a manual clock, on which services are created on demand. */
final class EnactmentOffice implements AutoCloseable {

    static final String WEST = "65";
    static final String EAST = "31";

    final Permits.Time clock = new Permits.Time();
    final ShardedEngine engine;
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final InMemorySides sides = new InMemorySides();
    private int services;

    EnactmentOffice(Path folder) {
        ledger.sides(sides);
        engine = ShardedEngine.start(
                Legislature.config("engine-1", folder, clock, Legislature.files("permit")), ledger, new KeysInMemory());
        engine.shards().add(ADMIN, "east", Set.of(EAST));
        Moving.PATIENT.on(() -> engine.shards().engine("east"));
    }

    Legislature newService() {
        return new Legislature(engine, "permit" + ++services).founded();
    }

    /** Forces new terms while waiting, because a new leader runs its background tasks immediately. */
    void until(String what, BooleanSupplier condition) throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        LicenceNode.until(what, () -> {
            boolean holds = condition.getAsBoolean();
            if (!holds && Integer.bitCount(looks.incrementAndGet()) == 1) {
                ledger.nextTerm();
                ((InMemoryLedger) sides.ledger("east").orElseThrow()).nextTerm();
            }
            return holds;
        });
        until(Shards.MAIN);
        until("east");
    }

    private void until(String shard) throws InterruptedException {
        LicenceNode.await(engine.shards().engine(shard), Availability.OPEN);
    }

    /** Asserts that the rows match the ledgers and that migrations are the only findings, then stops. */
    @Override
    public void close() {
        try (ShardedEngine stopping = engine) {
            for (String shard : List.of(Shards.MAIN, "east")) {
                Engine one = stopping.shards().engine(shard);
                LicenceNode.agrees(one);
                Judge judge = one.judge();
                assertThat(one.ledger().leaves(0, one.ledger().head().size()).stream()
                                .flatMap(leaf -> judge.judge(leaf.index(), leaf.publicPart()).stream())
                                .filter(found -> !(found instanceof Judgement.Lawful)))
                        .allSatisfy(found -> assertThat(found)
                                .isInstanceOfSatisfying(
                                        Judgement.Deviation.class,
                                        deviation -> assertThat(deviation.reason())
                                                .startsWith("The case was migrated manually")));
            }
        }
    }
}

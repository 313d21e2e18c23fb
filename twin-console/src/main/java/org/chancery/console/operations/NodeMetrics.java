package org.chancery.console.operations;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Workload;

/** A node's metrics for one shard: its role, its replication progress and its workload. */
class NodeMetrics implements MeterBinder {

    private static final Set<Availability> EXECUTES = EnumSet.of(Availability.OPEN, Availability.NO_PERSON_KEYS);

    /** One workload query serves all metrics of a scrape. */
    private static final long COUNT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Engine engine;
    private final Tags shard;
    private Optional<Workload> workload;
    private long countedAt;

    NodeMetrics(Engine engine, Tags shard) {
        this.engine = engine;
        this.shard = shard;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (Availability state : Availability.values()) {
            Gauge.builder("chancery.availability", engine, node -> truth(node.availability() == state))
                    .description("1 for the node's current state, 0 for the others")
                    .tag("state", state.name())
                    .tags(shard)
                    .register(registry);
        }
        figure(
                "chancery.leader",
                "",
                "1 if this node is the leader and executes commands",
                registry,
                node -> truth(EXECUTES.contains(node.availability())));
        figure(
                "chancery.term",
                "",
                "Current term of the ledger's Raft group",
                registry,
                node -> node.ledger().status().term());
        figure(
                "chancery.quorum",
                "",
                "1 if the ledger has a quorum",
                registry,
                node -> truth(node.ledger().status().quorum()));
        figure(
                "chancery.person.keys.quorum",
                "",
                "1 if the subject key store has a quorum",
                registry,
                node -> truth(node.ledger().status().personKeys()));
        figure(
                "chancery.ledger.size",
                "leaves",
                "Leaves in this node's ledger",
                registry,
                node -> node.ledger().head().size());
        figure(
                "chancery.replay.lag",
                "leaves",
                "Leaves not yet applied to this node's state",
                registry,
                node -> node.replayLag());
        figure(
                "chancery.differing.rows",
                "",
                "Database rows that differ from the ledger",
                registry,
                node -> node.integrity().status().differing());
        figure(
                "chancery.differing.nodes",
                "",
                "Other nodes whose state was found to differ from this one's",
                registry,
                node -> node.integrity().status().nodes().values().stream()
                        .filter(other -> !other.agrees())
                        .count());
        figure(
                "chancery.comparison.age",
                "seconds",
                "Time since the last full comparison with the ledger, or since start-up",
                registry,
                node -> node.integrity().status().unchecked().toMillis() / 1000.0);
        figure("chancery.cases.open", "", "Cases that have not ended", registry, node -> counted(Workload::openCases));
        figure(
                "chancery.jobs.due",
                "",
                "Timers and steps that should run now",
                registry,
                node -> counted(Workload::dueJobs));
        figure(
                "chancery.incidents",
                "",
                "Steps that failed permanently and need an operator",
                registry,
                node -> counted(Workload::incidents));
    }

    /** @param unit part of the exported name; empty for none */
    private void figure(String name, String unit, String what, MeterRegistry registry, ToDoubleFunction<Engine> value) {
        Gauge.builder(name, engine, value)
                .description(what)
                .tags(shard)
                .baseUnit(unit.isEmpty() ? null : unit)
                .register(registry);
    }

    private static double truth(boolean holds) {
        return holds ? 1 : 0;
    }

    /** Returns NaN if the database is unavailable. Failures are cached too, or each metric would wait for it. */
    private synchronized double counted(ToDoubleFunction<Workload> figure) {
        long now = System.nanoTime();
        if (workload == null || now - countedAt > COUNT_NANOS) {
            workload = count();
            countedAt = System.nanoTime();
        }
        return workload.map(figure::applyAsDouble).orElse(Double.NaN);
    }

    private Optional<Workload> count() {
        try {
            return Optional.of(engine.workload());
        } catch (EngineException away) {
            return Optional.empty();
        }
    }
}

package org.chancery.console.observability;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.NodeWorkload;

/** A node's metrics for one shard: its role, its replication progress and its workload. */
class NodeMetrics implements MeterBinder {

    private static final Set<EngineAvailability> LEADER_STATES =
            EnumSet.of(EngineAvailability.OPEN, EngineAvailability.NO_SUBJECT_KEYS);

    /** One workload query serves all metrics of a scrape. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Engine engine;
    private final Tags shard;
    private Optional<NodeWorkload> workload;
    private long loadedAt;

    NodeMetrics(Engine engine, Tags shard) {
        this.engine = engine;
        this.shard = shard;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (EngineAvailability state : EngineAvailability.values()) {
            Gauge.builder("chancery.availability", engine, node -> toNumber(node.availability() == state))
                    .description("1 for the node's current state, 0 for the others")
                    .tag("state", state.name())
                    .tags(shard)
                    .register(registry);
        }
        gauge(
                "chancery.leader",
                "",
                "1 if this node is the leader and executes commands",
                registry,
                node -> toNumber(LEADER_STATES.contains(node.availability())));
        gauge(
                "chancery.term",
                "",
                "Current term of the ledger's Raft group",
                registry,
                node -> node.ledger().status().term());
        gauge(
                "chancery.quorum",
                "",
                "1 if the ledger has a quorum",
                registry,
                node -> toNumber(node.ledger().status().quorum()));
        gauge(
                "chancery.subject.keys.quorum",
                "",
                "1 if the subject key store has a quorum",
                registry,
                node -> toNumber(node.ledger().status().subjectKeyQuorum()));
        gauge(
                "chancery.ledger.size",
                "leaves",
                "Leaves in this node's ledger",
                registry,
                node -> node.ledger().head().size());
        gauge(
                "chancery.replay.lag",
                "leaves",
                "Leaves not yet applied to this node's state",
                registry,
                node -> node.replayLag());
        gauge(
                "chancery.differing.rows",
                "",
                "Database rows that differ from the ledger",
                registry,
                node -> node.integrity().status().differing());
        gauge(
                "chancery.differing.nodes",
                "",
                "Other nodes whose state was found to differ from this one's",
                registry,
                node -> node.integrity().status().nodes().values().stream()
                        .filter(other -> !other.isConsistent())
                        .count());
        gauge(
                "chancery.integrity.scan.age",
                "seconds",
                "Time since the last full comparison with the ledger, or since start-up",
                registry,
                node -> node.integrity().status().sinceLastScan().toMillis() / 1000.0);
        gauge(
                "chancery.cases.open",
                "",
                "Cases that have not ended",
                registry,
                node -> cachedWorkload(NodeWorkload::openCases));
        gauge(
                "chancery.jobs.due",
                "",
                "Timers and steps that should run now",
                registry,
                node -> cachedWorkload(NodeWorkload::dueJobs));
        gauge(
                "chancery.jobs.longest.running",
                "seconds",
                "How long the oldest running timer or step has run",
                registry,
                node -> node.longestRunningJob().toMillis() / 1000.0);
        gauge(
                "chancery.incidents",
                "",
                "Steps that failed permanently and need an operator",
                registry,
                node -> cachedWorkload(NodeWorkload::incidents));
    }

    /** @param unit part of the exported name; empty for none */
    private void gauge(
            String name, String unit, String description, MeterRegistry registry, ToDoubleFunction<Engine> value) {
        Gauge.builder(name, engine, value)
                .description(description)
                .tags(shard)
                .baseUnit(unit.isEmpty() ? null : unit)
                .register(registry);
    }

    private static double toNumber(boolean condition) {
        return condition ? 1 : 0;
    }

    /** Returns NaN if the database is unavailable. Failures are cached too, or each metric would wait for it. */
    private synchronized double cachedWorkload(ToDoubleFunction<NodeWorkload> metric) {
        long now = System.nanoTime();
        if (workload == null || now - loadedAt > CACHE_NANOS) {
            workload = loadWorkload();
            loadedAt = System.nanoTime();
        }
        return workload.map(metric::applyAsDouble).orElse(Double.NaN);
    }

    private Optional<NodeWorkload> loadWorkload() {
        try {
            return Optional.of(engine.workload());
        } catch (EngineException unavailable) {
            return Optional.empty();
        }
    }
}

package org.chancery.console.operations;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Registers each shard's metrics once it runs on this node. Additional shards have the label {@code shard}; the main
 * shard has none, so that its series continue when the first shard is added.
 */
@Component
class ShardMetrics implements MeterBinder, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShardMetrics.class);

    private final Shards shards;
    private final Clock clock;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("shard-metrics").daemon().factory());

    ShardMetrics(Shards shards, Clock clock) {
        this.shards = shards;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("chancery.shards.away", this::away)
                .description("Shards that do not run on this node")
                .register(registry);
        Set<String> bound = new HashSet<>();
        Runnable round = () -> shards.all().stream()
                .filter(shard -> shard.engine().isPresent() && !bound.contains(shard.name()))
                .forEach(shard -> bind(shard, registry, bound));
        round.run();
        rounds.scheduleWithFixedDelay(round, 1, 1, TimeUnit.SECONDS);
    }

    private long away() {
        return shards.all().stream().filter(shard -> shard.engine().isEmpty()).count();
    }

    private void bind(Shards.Shard shard, MeterRegistry registry, Set<String> bound) {
        Engine engine = shard.engine().orElseThrow();
        Tags label = shard.name().equals(Shards.MAIN) ? Tags.empty() : Tags.of("shard", shard.name());
        try {
            new NodeMetrics(engine, label).bindTo(registry);
            new WitnessMetrics(engine, label, clock).bindTo(registry);
            bound.add(shard.name());
        } catch (LedgerException away) { // an exception would cancel later runs
            LOG.debug("Witness metrics for shard {} are not available yet", shard.name(), away);
        }
    }

    @Override
    public void close() {
        rounds.shutdown();
    }
}

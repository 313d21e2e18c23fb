package org.chancery.console.observability;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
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

    private final ShardRegistry shards;
    private final Clock clock;
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("shard-metrics");

    ShardMetrics(ShardRegistry shards, Clock clock) {
        this.shards = shards;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("chancery.shards.unavailable", this::countNotRunning)
                .description("Shards that do not run on this node")
                .register(registry);
        Set<String> bound = new HashSet<>();
        Runnable bindNewShards = () -> shards.all().stream()
                .filter(shard -> shard.engine().isPresent() && !bound.contains(shard.name()))
                .forEach(shard -> bind(shard, registry, bound));
        bindNewShards.run();
        scheduler.scheduleWithFixedDelay(bindNewShards, 1, 1, TimeUnit.SECONDS);
    }

    private long countNotRunning() {
        return shards.all().stream().filter(shard -> shard.engine().isEmpty()).count();
    }

    private void bind(ShardRegistry.Shard shard, MeterRegistry registry, Set<String> bound) {
        Engine engine = shard.engine().orElseThrow();
        Tags label = shard.name().equals(ShardRegistry.MAIN) ? Tags.empty() : Tags.of("shard", shard.name());
        try {
            new NodeMetrics(engine, label).bindTo(registry);
            new WitnessMetrics(engine, label, clock).bindTo(registry);
            bound.add(shard.name());
        } catch (LedgerException unavailable) { // an exception would cancel later runs
            LOG.debug("Witness metrics for shard {} are not available yet", shard.name(), unavailable);
        }
    }

    @Override
    public void close() {
        scheduler.shutdown();
    }
}

package org.chancery.console.observability;

import java.util.List;
import org.chancery.console.shell.ShardState;
import org.chancery.engine.api.node.ShardRegistry;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Reports whether all additional shards accept writes. It is not part of readiness: one shard failing on every node
 * would otherwise take all nodes out of service, although the other shards work.
 */
@Component
class ShardsHealthIndicator implements HealthIndicator {

    private final ShardRegistry shards;

    ShardsHealthIndicator(ShardRegistry shards) {
        this.shards = shards;
    }

    @Override
    public Health health() {
        List<ShardState> additional =
                shards.all().stream().skip(1).map(ShardState::of).toList();
        Health.Builder health =
                additional.stream().allMatch(ShardState::isWritable) ? Health.up() : Health.outOfService();
        additional.forEach(state -> health.withDetail(state.shard(), state.code()));
        return health.build();
    }
}

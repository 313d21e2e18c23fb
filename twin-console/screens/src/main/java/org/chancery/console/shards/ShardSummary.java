package org.chancery.console.shards;

import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.ShardState;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.LedgerStatus;

/**
 * A shard's status for administrators, as known to this node.
 *
 * @param state see {@link ShardState#code}
 * @param leader empty if unknown
 * @param entries the size of its ledger; empty while it is not running on this node
 * @param trouble the reason why it failed to start on this node
 */
public record ShardSummary(
        String name,
        List<String> jurisdictions,
        String state,
        Optional<String> leader,
        Optional<Long> entries,
        Optional<String> trouble) {

    public static ShardSummary of(ShardRegistry.Shard shard) {
        Optional<LedgerStatus> now =
                shard.engine().map(engine -> engine.ledger().status());
        return new ShardSummary(
                shard.name(),
                shard.jurisdictions(),
                ShardState.of(shard).code(),
                now.flatMap(LedgerStatus::leader),
                now.map(status -> status.head().size()),
                shard.startupError());
    }
}

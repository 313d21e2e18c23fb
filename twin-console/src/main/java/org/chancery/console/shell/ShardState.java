package org.chancery.console.shell;

import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;

/**
 * A shard's state on this node.
 *
 * @param availability empty while the shard is not running on this node
 */
public record ShardState(String shard, Optional<Availability> availability) {

    private static final Set<Availability> RECORDING =
            Set.of(Availability.OPEN, Availability.NO_PERSON_KEYS, Availability.STANDBY);

    public static ShardState of(Shards.Shard shard) {
        return new ShardState(shard.name(), shard.engine().map(Engine::availability));
    }

    /** Returns the availability's name or {@code NOT_RUNNING}. Its message key is {@code availability.CODE}. */
    public String code() {
        return availability.map(Availability::name).orElse("NOT_RUNNING");
    }

    /** Returns whether the shard accepts writes, on this node or through its leader. */
    public boolean records() {
        return availability.filter(RECORDING::contains).isPresent();
    }

    /** Returns whether this node can read the shard's cases. */
    boolean isReadable() {
        return availability.filter(now -> now != Availability.NO_DATABASE).isPresent();
    }
}

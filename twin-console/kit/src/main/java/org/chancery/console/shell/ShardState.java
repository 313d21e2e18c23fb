package org.chancery.console.shell;

import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;

/**
 * A shard's state on this node.
 *
 * @param availability empty while the shard is not running on this node
 */
public record ShardState(String shard, Optional<EngineAvailability> availability) {

    private static final Set<EngineAvailability> WRITABLE =
            Set.of(EngineAvailability.OPEN, EngineAvailability.NO_SUBJECT_KEYS, EngineAvailability.STANDBY);

    public static ShardState of(ShardRegistry.Shard shard) {
        return new ShardState(shard.name(), shard.engine().map(Engine::availability));
    }

    /** Returns the availability's name or {@code NOT_RUNNING}. Its message key is {@code availability.CODE}. */
    public String code() {
        return availability.map(EngineAvailability::name).orElse("NOT_RUNNING");
    }

    /** Returns whether the shard accepts writes, on this node or through its leader. */
    public boolean isWritable() {
        return availability.filter(WRITABLE::contains).isPresent();
    }

    /** Returns whether this node can read the shard's cases. */
    boolean isReadable() {
        return availability
                .filter(state -> state != EngineAvailability.NO_DATABASE)
                .isPresent();
    }
}

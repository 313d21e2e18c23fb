package org.chancery.engine.spi.shard;

import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.disclosure.DisclosureGate;

/** The shard that an engine runs, and this node's replicas of all shards. Thread-safe. */
public interface LocalShard {

    String name();

    boolean isMain();

    DisclosureGate disclosures();

    /**
     * Returns this shard's replica.
     *
     * @throws EngineException.NotCurrent while the engine is starting or stopping
     */
    ShardReader replica();

    /** @throws EngineException.NotCurrent if the shard is not running on this node */
    ShardReader replica(String shard);

    /** Returns the main shard's replica, which starts first and stops last. */
    ShardReader main();

    /** Returns the names of all shards but the main one, whether or not they run on this node. */
    Set<String> additionalShards();

    /** Deploys the main shard's models in this shard. This node must be the leader. */
    void replicateModels();
}

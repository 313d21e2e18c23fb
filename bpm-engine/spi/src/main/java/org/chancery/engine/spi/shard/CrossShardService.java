package org.chancery.engine.spi.shard;

import org.chancery.engine.api.node.ShardRegistry;

/**
 * The base of the methods of a service that span shards. Declare a public interface that extends both this and the
 * service, and override those methods as default methods. The engine routes all the others to one shard.
 */
public interface CrossShardService {

    /** Returns this node's shards. Supplied by the engine. */
    ShardRegistry shards();
}

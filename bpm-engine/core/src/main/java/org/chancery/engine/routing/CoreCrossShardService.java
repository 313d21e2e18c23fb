package org.chancery.engine.routing;

import org.chancery.engine.spi.shard.CrossShardService;

/** A {@link CrossShardService} of the engine itself, which needs more of the shards than a module does. */
public interface CoreCrossShardService extends CrossShardService {

    @Override
    DefaultShardRegistry shards();
}

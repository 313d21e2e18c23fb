package org.chancery.engine.spi.module;

import org.chancery.engine.api.node.EngineServices;

/** Takes a module's services. Thread-safe. */
public interface ServiceRegistrar {

    /**
     * Registers a service whose calls each concern one shard.
     *
     * @throws IllegalArgumentException if the service or a command's name is taken, or a {@link Command} or
     *     {@link Permission} is missing or declared wrongly
     */
    <T> void register(Class<T> type, T implementation);

    /**
     * Registers a service with methods that span shards.
     *
     * @param crossShard overrides those methods; see {@link org.chancery.engine.spi.shard.CrossShardService}
     */
    <T> void register(Class<T> type, T implementation, Class<? extends T> crossShard);

    /** Returns the shard's services without any interceptor: calls are not authorised, routed or forwarded. */
    EngineServices direct();
}

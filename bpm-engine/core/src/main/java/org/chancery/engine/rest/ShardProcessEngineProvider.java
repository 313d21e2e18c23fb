package org.chancery.engine.rest;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.engine.api.node.ShardRegistry;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.rest.spi.ProcessEngineProvider;

/**
 * Provides the shards' engines to Operaton's resources. Loaded by {@link java.util.ServiceLoader}, so it is public and
 * its state is static. Only one node per JVM serves REST: the last to register.
 */
public final class ShardProcessEngineProvider implements ProcessEngineProvider {

    private static final AtomicReference<RestShardRegistry> SERVED = new AtomicReference<>();

    static void serve(RestShardRegistry shards) {
        SERVED.set(shards);
    }

    @Override
    public ProcessEngine getDefaultProcessEngine() {
        return getProcessEngine(ShardRegistry.MAIN);
    }

    @Override
    public ProcessEngine getProcessEngine(String name) {
        return Optional.ofNullable(SERVED.get())
                .flatMap(shards -> shards.findEngine(name))
                .orElse(null); // the interface requires null for an unknown engine
    }

    @Override
    public Set<String> getProcessEngineNames() {
        return Optional.ofNullable(SERVED.get())
                .<Set<String>>map(shards -> new LinkedHashSet<>(shards.names()))
                .orElse(Set.of());
    }
}

package org.chancery.features.city.twin.node;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.city.twin.CityDomains;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the domains of the deployed packs, on every node. While the engine is unavailable, the last ones stay. */
final class DomainLoader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DomainLoader.class);
    private static final int POLL_SECONDS = 2;

    private final Supplier<List<ModelFiles>> deployed;
    private final Consumer<CityDomains> listener;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.numbered("twin-domains"));
    private List<ModelFiles> loaded = List.of();
    private String lastError = "";

    /** Loads once before it returns, so that the first readings are already checked. */
    DomainLoader(Supplier<List<ModelFiles>> deployed, Consumer<CityDomains> listener) {
        this.deployed = deployed;
        this.listener = listener;
        load();
        executor.scheduleWithFixedDelay(this::load, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    private void load() {
        try {
            List<ModelFiles> packs = deployed.get();
            if (!packs.equals(loaded)) {
                listener.accept(CityDomains.of(packs));
                loaded = packs;
            }
        } catch (EngineException.NotCurrent | EngineException.NoQuorum notNow) {
            LOG.debug("The city's domains cannot be read at present", notNow);
        } catch (RuntimeException e) {
            if (!e.toString().equals(lastError)) {
                lastError = e.toString();
                LOG.error("The city's domains cannot be read, so the last ones stay in use; retrying", e);
            }
        }
    }

    /** Does not interrupt a query, because that would close the shared database file. */
    @Override
    public void close() {
        executor.close();
    }
}

package org.chancery.console.organisation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.Actor;
import org.chancery.engine.DaemonThreads;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's accounts to the engine at start-up and within seconds of a change. Only local changes are sent, so
 * two nodes with different files do not overwrite each other endlessly.
 */
public final class StaffSynchronizer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StaffSynchronizer.class);
    private static final int INTERVAL_SECONDS = 3;

    /** Fits comfortably in one record. */
    private static final int BATCH_SIZE = 500;

    private final Supplier<List<Actor>> accounts;
    private final Consumer<List<Actor>> enrol;
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("staff-sync");
    private final Set<Actor> enrolled = new HashSet<>();

    /** @param enrol see {@link org.chancery.engine.OrganisationService#enrol} */
    public StaffSynchronizer(Supplier<List<Actor>> accounts, Consumer<List<Actor>> enrol) {
        this.accounts = accounts;
        this.enrol = enrol;
    }

    /** Does not block, so that a node can start while the ledger is not writable. */
    public StaffSynchronizer start() {
        scheduler.scheduleWithFixedDelay(this::synchronize, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
        return this;
    }

    void synchronize() {
        try {
            Set<Actor> current = Set.copyOf(accounts.get());
            enrolled.retainAll(current);
            List<Actor> changed =
                    current.stream().filter(one -> !enrolled.contains(one)).toList();
            for (int from = 0; from < changed.size(); from += BATCH_SIZE) {
                List<Actor> batch = changed.subList(from, Math.min(from + BATCH_SIZE, changed.size()));
                enrol.accept(batch);
                enrolled.addAll(batch);
            }
        } catch (EngineException e) { // the node already reports why it cannot write
            LOG.debug("Staff enrolment postponed", e);
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.warn("Failed to enrol staff; will retry", e);
        }
    }

    @Override
    public void close() {
        scheduler.shutdown();
    }
}

package org.chancery.console.duties;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's accounts to the engine at start-up and within seconds of a change. Only local changes are sent, so
 * two nodes with different files do not overwrite each other endlessly.
 */
public final class StaffRoll implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StaffRoll.class);
    private static final int SECONDS = 3;

    /** Fits comfortably in one record. */
    private static final int AT_ONCE = 500;

    private final Supplier<List<Actor>> accounts;
    private final Consumer<List<Actor>> enrol;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("staff-roll").daemon().factory());
    private final Set<Actor> told = new HashSet<>();

    /** @param enrol see {@link org.chancery.engine.Duties#enrol} */
    public StaffRoll(Supplier<List<Actor>> accounts, Consumer<List<Actor>> enrol) {
        this.accounts = accounts;
        this.enrol = enrol;
    }

    /** Does not block, so that a node can start while the ledger is not writable. */
    public StaffRoll started() {
        rounds.scheduleWithFixedDelay(this::look, 0, SECONDS, TimeUnit.SECONDS);
        return this;
    }

    void look() {
        try {
            Set<Actor> now = Set.copyOf(accounts.get());
            told.retainAll(now);
            List<Actor> fresh = now.stream().filter(one -> !told.contains(one)).toList();
            for (int from = 0; from < fresh.size(); from += AT_ONCE) {
                List<Actor> some = fresh.subList(from, Math.min(from + AT_ONCE, fresh.size()));
                enrol.accept(some);
                told.addAll(some);
            }
        } catch (EngineException e) { // the node already reports why it cannot write
            LOG.debug("Staff enrolment postponed", e);
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.warn("Failed to enrol staff; will retry", e);
        }
    }

    @Override
    public void close() {
        rounds.shutdown();
    }
}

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
 * Tells the engine what this node's accounts say: at the start, and within seconds of an account being added or changed.
 * It tells only what changed here, so two nodes whose files differ do not correct each
 * other for ever.
 */
public final class StaffRoll implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StaffRoll.class);
    private static final int SECONDS = 3;

    /** So many fit into one record with room to spare. */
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

    /** Returns at once: a node starts also while nothing can be recorded. */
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
        } catch (EngineException e) { // why nothing can be recorded, the node says itself
            LOG.debug("Staff enrolment postponed", e);
        } catch (RuntimeException e) { // or no further round would follow
            LOG.warn("Failed to enrol staff; will retry", e);
        }
    }

    @Override
    public void close() {
        rounds.shutdown();
    }
}

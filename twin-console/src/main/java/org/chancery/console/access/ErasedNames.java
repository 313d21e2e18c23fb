package org.chancery.console.access;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the names of erased persons from this node's accounts within a minute, regardless of which node confirmed the
 * erasure or how long this node was down.
 */
public final class ErasedNames implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ErasedNames.class);
    private static final int SECONDS = 60;

    private final Accounts accounts;
    private final Predicate<String> erased;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("erased-names").daemon().factory());

    /** @param erased tests whether the subject key for a pseudonym was destroyed */
    public ErasedNames(Accounts accounts, Predicate<String> erased) {
        this.accounts = accounts;
        this.erased = erased;
        rounds.scheduleWithFixedDelay(this::look, SECONDS, SECONDS, TimeUnit.SECONDS);
    }

    private void look() {
        try {
            int found = accounts.forgetNames(erased);
            if (found > 0) {
                LOG.info("Removed the names of erased persons from {} accounts", found);
            }
        } catch (RuntimeException e) { // an exception would cancel later runs, which may succeed
            LOG.warn("Failed to remove the names of erased persons from the accounts: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        rounds.shutdown();
    }
}

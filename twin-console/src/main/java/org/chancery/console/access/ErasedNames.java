package org.chancery.console.access;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the names of persons who were erased out of this node's accounts, within a minute, whichever node the erasure
 * was confirmed at and however long this one was away.
 */
public final class ErasedNames implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ErasedNames.class);
    private static final int SECONDS = 60;

    private final Accounts accounts;
    private final Predicate<String> erased;
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("erased-names").daemon().factory());

    /** @param erased whether the key of the person with this pseudonym was destroyed */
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
        } catch (RuntimeException e) { // the next round may succeed, and must take place
            LOG.warn("Failed to remove the names of erased persons from the accounts: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        rounds.shutdown();
    }
}

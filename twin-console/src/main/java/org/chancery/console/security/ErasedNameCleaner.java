package org.chancery.console.security;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the names of erased persons from this node's accounts within a minute, regardless of which node confirmed the
 * erasure or how long this node was down.
 */
public final class ErasedNameCleaner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ErasedNameCleaner.class);
    private static final int INTERVAL_SECONDS = 60;

    private final AccountStore accounts;
    private final Predicate<String> erased;
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("erased-names");

    /** @param erased tests whether the subject key for a pseudonym was destroyed */
    public ErasedNameCleaner(AccountStore accounts, Predicate<String> erased) {
        this.accounts = accounts;
        this.erased = erased;
        scheduler.scheduleWithFixedDelay(this::removeNames, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void removeNames() {
        try {
            int found = accounts.eraseNames(erased);
            if (found > 0) {
                LOG.info("Removed the names of erased persons from {} accounts", found);
            }
        } catch (RuntimeException e) { // an exception would cancel later runs, which may succeed
            LOG.warn("Failed to remove the names of erased persons from the accounts: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        scheduler.shutdown();
    }
}

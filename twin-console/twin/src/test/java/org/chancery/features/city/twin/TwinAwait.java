package org.chancery.features.city.twin;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls for a condition that another thread fulfils. */
final class TwinAwait {

    private TwinAwait() {}

    static void until(String description, BooleanSupplier condition) {
        until(description, Duration.ofMinutes(1), Duration.ofMillis(2), condition);
    }

    /** For long-running work. Polls less often, so that a condition that queries a database does not starve it. */
    static void untilSlow(String description, BooleanSupplier condition) {
        until(description, Duration.ofMinutes(4), Duration.ofMillis(50), condition);
    }

    private static void until(String description, Duration timeout, Duration pollInterval, BooleanSupplier condition) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("not within " + timeout.toSeconds() + " s: " + description);
            }
            LockSupport.parkNanos(pollInterval.toNanos());
        }
    }
}

package org.chancery.twin;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls for a condition that another thread fulfils. */
final class Until {

    private Until() {}

    static void holds(String what, BooleanSupplier condition) {
        holds(what, Duration.ofMinutes(1), Duration.ofMillis(2), condition);
    }

    /** For long-running work. Polls less often, so that a condition that queries a database does not starve it. */
    static void isDone(String what, BooleanSupplier condition) {
        holds(what, Duration.ofMinutes(4), Duration.ofMillis(50), condition);
    }

    private static void holds(String what, Duration patience, Duration pause, BooleanSupplier condition) {
        long end = System.nanoTime() + patience.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("not within " + patience.toSeconds() + " s: " + what);
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }
}

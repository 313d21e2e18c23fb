package org.chancery.perf;

import java.io.IOException;
import java.time.Duration;

/** Measures and waits with the monotonic clock. */
public final class Timing {

    private Timing() {}

    /** A condition whose check may fail, which ends the wait. */
    public interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /** @param start a value of {@link System#nanoTime} */
    public static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    /** Checks a condition at intervals until it holds. Returns false on timeout. */
    public static boolean poll(Duration timeout, long intervalMillis, Condition condition)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                return false;
            }
            Thread.sleep(intervalMillis);
        }
        return true;
    }

    /** Like {@link #poll}, but throws an {@link IOException} that names the awaited event on timeout. */
    public static void await(String event, Duration timeout, long intervalMillis, Condition condition)
            throws IOException, InterruptedException {
        if (!poll(timeout, intervalMillis, condition)) {
            throw new IOException("timed out waiting for " + event);
        }
    }
}

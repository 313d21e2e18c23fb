package org.chancery.engine.recovery;

import java.time.Duration;

/** Distinguishes a persistent outage from a short delay caused by load. Thread-safe. */
final class OutageDetector {

    private final long grace;
    private boolean down;
    private long since;

    /** @param grace the time after which unavailability counts as an outage */
    OutageDetector(Duration grace) {
        this.grace = grace.toNanos();
    }

    /** Records the current state and returns whether the outage has exceeded the grace period. */
    synchronized boolean isPersistent(boolean unavailable) {
        long now = System.nanoTime();
        if (unavailable && !down) {
            since = now;
        }
        down = unavailable;
        return unavailable && now - since >= grace;
    }
}

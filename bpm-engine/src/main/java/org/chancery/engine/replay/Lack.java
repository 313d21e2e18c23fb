package org.chancery.engine.replay;

import java.time.Duration;

/** Distinguishes a persistent outage from a short delay caused by load. Thread-safe. */
final class Lack {

    private final long grace;
    private boolean lacking;
    private long since;

    /** @param grace the time after which unavailability counts as an outage */
    Lack(Duration grace) {
        this.grace = grace.toNanos();
    }

    /** Records the current state and returns whether the outage has exceeded the grace period. */
    synchronized boolean lasts(boolean missing) {
        long now = System.nanoTime();
        if (missing && !lacking) {
            since = now;
        }
        lacking = missing;
        return missing && now - since >= grace;
    }
}

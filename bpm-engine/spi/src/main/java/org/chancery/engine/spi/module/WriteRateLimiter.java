package org.chancery.engine.spi.module;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.api.EngineException.NotPermitted;

/**
 * A per-person token bucket that holds one hour's allowance. The state is in the leader's memory, because a counter in
 * a table would itself fill the ledger; it resets when the leader changes. Thread-safe.
 */
public final class WriteRateLimiter {

    private static final Duration HOUR = Duration.ofHours(1);

    private final Clock clock;
    private final int perHour;
    private final String errorCode;

    /** When each person's bucket is full again. Full buckets have no entry. */
    private final Map<String, Instant> refilledAt = new HashMap<>();

    public WriteRateLimiter(Clock clock, int perHour, String errorCode) {
        this.errorCode = errorCode;
        this.clock = clock;
        this.perHour = perHour;
    }

    /**
     * @param permits the cost; capped at one hour's allowance, so that every request can succeed eventually
     * @throws NotPermitted with the {@code seconds} to wait; a rejected request costs nothing
     */
    public synchronized void acquire(String person, int permits) {
        Instant now = clock.instant();
        Instant latest = now.plus(HOUR);
        refilledAt
                .values()
                .removeIf(at -> !at.isAfter(now) || at.isAfter(latest)); // later than that means the clock was set back
        Instant then = refilledAt
                .getOrDefault(person, now)
                .plus(HOUR.multipliedBy(Math.min(permits, perHour)).dividedBy(perHour));
        if (then.isAfter(latest)) {
            long seconds = Duration.between(latest, then).minusNanos(1).toSeconds() + 1;
            throw new NotPermitted(errorCode, Map.of("seconds", seconds));
        }
        refilledAt.put(person, then);
    }

    /** Returns one permit, after a failure that was not the user's fault. */
    public synchronized void refund(String person) {
        refilledAt.computeIfPresent(person, (key, at) -> at.minus(HOUR.dividedBy(perHour)));
    }
}

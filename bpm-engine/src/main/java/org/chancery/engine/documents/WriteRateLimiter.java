package org.chancery.engine.documents;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.EngineException.NotPermitted;

/**
 * A per-person token bucket that holds one hour's allowance. The state is in the leader's memory, because a counter in
 * a table would itself fill the ledger; it resets when the leader changes. Thread-safe.
 */
final class WriteRateLimiter {

    private static final Duration HOUR = Duration.ofHours(1);

    private final Clock clock;
    private final int perHour;

    /** When each person's bucket is full again. Full buckets have no entry. */
    private final Map<String, Instant> refilledAt = new HashMap<>();

    WriteRateLimiter(Clock clock, int perHour) {
        this.clock = clock;
        this.perHour = perHour;
    }

    /**
     * @param permits the cost; capped at one hour's allowance, so that every request can succeed eventually
     * @throws NotPermitted with the {@code seconds} to wait; a rejected request costs nothing
     */
    synchronized void acquire(String person, int permits) {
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
            throw new NotPermitted("document.rate-limited", Map.of("seconds", seconds));
        }
        refilledAt.put(person, then);
    }
}

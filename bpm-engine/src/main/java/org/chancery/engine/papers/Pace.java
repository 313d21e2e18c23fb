package org.chancery.engine.papers;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.EngineException.NotPermitted;

/**
 * How often each person may write: an hour's worth at once, and then as fast as it comes back. It is kept in the leader's
 * memory, since a count in a table would itself fill the ledger; a new leader begins afresh. Any thread may call.
 */
final class Pace {

    private static final Duration HOUR = Duration.ofHours(1);

    private final Clock clock;
    private final int perHour;

    /** When each person has all of it back; of those who have, nothing is kept. */
    private final Map<String, Instant> rested = new HashMap<>();

    Pace(Clock clock, int perHour) {
        this.clock = clock;
        this.perHour = perHour;
    }

    /**
     * @param times how often this act counts; as an hour's worth at most, so that each can be done some time
     * @throws NotPermitted with the {@code seconds} after which it will do; a refusal uses up nothing
     */
    synchronized void take(String person, int times) {
        Instant now = clock.instant();
        Instant latest = now.plus(HOUR);
        rested.values().removeIf(at -> !at.isAfter(now) || at.isAfter(latest)); // later still: the clock was set back
        Instant then = rested.getOrDefault(person, now)
                .plus(HOUR.multipliedBy(Math.min(times, perHour)).dividedBy(perHour));
        if (then.isAfter(latest)) {
            long seconds = Duration.between(latest, then).minusNanos(1).toSeconds() + 1;
            throw new NotPermitted("paper.too-often", Map.of("seconds", seconds));
        }
        rested.put(person, then);
    }
}

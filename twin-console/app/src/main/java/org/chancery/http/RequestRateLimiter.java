package org.chancery.http;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits requests per key, such as a client network or an account, to a burst followed by a steady rate. Rejected requests are not counted.
 * Thread-safe.
 */
public final class RequestRateLimiter {

    /** Bounds memory use: the least recently seen key is evicted and starts again with a full burst. */
    private static final int DEFAULT_MAX_KEYS = 10_000;

    private final Clock clock;
    private final Duration interval;
    private final Duration burstWindow;
    private final int maxKeys;

    /** Time at which each key has its full burst again (generic cell rate algorithm); most recent last. */
    private final Map<String, Instant> refilledAt = new LinkedHashMap<>();

    /**
     * @param burst maximum burst size, at least 1
     * @param perMinute refill rate in requests per minute, at least 1
     */
    public RequestRateLimiter(int burst, int perMinute, Clock clock) {
        this(burst, perMinute, clock, DEFAULT_MAX_KEYS);
    }

    /** @param maxKeys maximum number of tracked keys */
    RequestRateLimiter(int burst, int perMinute, Clock clock, int maxKeys) {
        this.clock = clock;
        this.interval = Duration.ofMinutes(1).dividedBy(perMinute);
        this.burstWindow = interval.multipliedBy(burst);
        this.maxKeys = maxKeys;
    }

    /**
     * Counts a request if it is allowed.
     *
     * @return empty if the request is allowed; otherwise the time to wait
     */
    public synchronized Optional<Duration> tryAcquire(String key) {
        Instant now = clock.instant();
        Instant limit = now.plus(burstWindow);
        Instant from = refilledAt.getOrDefault(key, now);
        boolean reset =
                from.isBefore(now) || from.isAfter(limit); // can be beyond the limit only if the clock moved backwards
        Instant start = reset ? now : from;
        Instant next = start.plus(interval);
        if (next.isAfter(limit)) {
            return Optional.of(Duration.between(limit, next));
        }
        refilledAt.remove(key); // move to the end
        refilledAt.put(key, next);
        if (refilledAt.size() > maxKeys) {
            refilledAt.remove(refilledAt.keySet().iterator().next());
        }
        return Optional.empty();
    }

    /** Rounds a wait up to the whole seconds of a {@code Retry-After} header. */
    public static long toSeconds(Duration wait) {
        return Math.max(1, wait.plusSeconds(1).minusNanos(1).toSeconds());
    }
}

package org.chancery.console.api;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.security.ClientNetwork;

/**
 * Limits requests per {@link ClientNetwork} to a burst followed by a steady rate. Rejected requests are not counted.
 * Thread-safe.
 */
public final class AnonymousRateLimiter {

    /** Bounds memory use: the least recently seen address is evicted and starts again with a full burst. */
    private static final int DEFAULT_MAX_ADDRESSES = 10_000;

    private final Clock clock;
    private final Duration interval;
    private final Duration burstWindow;
    private final int maxAddresses;

    /** Time at which each address has its full burst again (generic cell rate algorithm); most recent last. */
    private final Map<String, Instant> refilledAt = new LinkedHashMap<>();

    /**
     * @param burst maximum burst size, at least 1
     * @param perMinute refill rate in requests per minute, at least 1
     */
    public AnonymousRateLimiter(int burst, int perMinute, Clock clock) {
        this(burst, perMinute, clock, DEFAULT_MAX_ADDRESSES);
    }

    /** @param maxAddresses maximum number of tracked addresses */
    AnonymousRateLimiter(int burst, int perMinute, Clock clock, int maxAddresses) {
        this.clock = clock;
        this.interval = Duration.ofMinutes(1).dividedBy(perMinute);
        this.burstWindow = interval.multipliedBy(burst);
        this.maxAddresses = maxAddresses;
    }

    /**
     * Counts a request if it is allowed.
     *
     * @param address the IP address from the servlet container
     * @return empty if the request is allowed; otherwise the time to wait
     */
    synchronized Optional<Duration> tryAcquire(String address) {
        String network = ClientNetwork.of(address);
        Instant now = clock.instant();
        Instant limit = now.plus(burstWindow);
        Instant from = refilledAt.getOrDefault(network, now);
        boolean reset =
                from.isBefore(now) || from.isAfter(limit); // can be beyond the limit only if the clock moved backwards
        Instant start = reset ? now : from;
        Instant next = start.plus(interval);
        if (next.isAfter(limit)) {
            return Optional.of(Duration.between(limit, next));
        }
        refilledAt.remove(network); // move to the end
        refilledAt.put(network, next);
        if (refilledAt.size() > maxAddresses) {
            refilledAt.remove(refilledAt.keySet().iterator().next());
        }
        return Optional.empty();
    }
}

package org.chancery.console.api;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.access.ClientNetwork;

/**
 * Limits requests per {@link ClientNetwork} to a burst followed by a steady rate. Rejected requests are not counted.
 * Thread-safe.
 */
public final class StrangersPace {

    /** Bounds memory use: the least recently seen address is evicted and starts again with a full burst. */
    private static final int ADDRESSES = 10_000;

    private final Clock clock;
    private final Duration interval;
    private final Duration most;
    private final int addresses;

    /** Time at which each address has its full burst again (generic cell rate algorithm); most recent last. */
    private final Map<String, Instant> restored = new LinkedHashMap<>();

    /**
     * @param burst maximum burst size, at least 1
     * @param perMinute refill rate in requests per minute, at least 1
     */
    public StrangersPace(int burst, int perMinute, Clock clock) {
        this(burst, perMinute, clock, ADDRESSES);
    }

    /** @param addresses maximum number of tracked addresses */
    StrangersPace(int burst, int perMinute, Clock clock, int addresses) {
        this.clock = clock;
        this.interval = Duration.ofMinutes(1).dividedBy(perMinute);
        this.most = interval.multipliedBy(burst);
        this.addresses = addresses;
    }

    /**
     * Counts a request if it is allowed.
     *
     * @param address the IP address from the servlet container
     * @return empty if the request is allowed; otherwise the time to wait
     */
    synchronized Optional<Duration> ask(String address) {
        String who = ClientNetwork.of(address);
        Instant now = clock.instant();
        Instant last = now.plus(most);
        Instant from = restored.getOrDefault(who, now);
        boolean over = from.isBefore(now) || from.isAfter(last); // can be beyond the limit only if the clock moved backwards
        Instant begin = over ? now : from;
        Instant then = begin.plus(interval);
        if (then.isAfter(last)) {
            return Optional.of(Duration.between(last, then));
        }
        restored.remove(who); // move to the end
        restored.put(who, then);
        if (restored.size() > addresses) {
            restored.remove(restored.keySet().iterator().next());
        }
        return Optional.empty();
    }
}

package org.chancery.console.web;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts events per key within a sliding window. Expired events are dropped, and the least recently counted keys are
 * evicted beyond a limit, so that invented keys cannot exhaust memory. Not thread-safe.
 */
public final class SlidingWindowCounter {

    private final int limit;
    private final Duration window;
    private final int maxKeys;

    /** Least recently counted key first. */
    private final Map<String, Deque<Instant>> events = new LinkedHashMap<>();

    /**
     * @param limit maximum events per key within the window
     * @param maxKeys maximum number of tracked keys
     */
    public SlidingWindowCounter(int limit, Duration window, int maxKeys) {
        this.limit = limit;
        this.window = window;
        this.maxKeys = maxKeys;
    }

    /** Returns the time until the key is below its limit, or empty if it already is. */
    public Optional<Duration> retryAfter(String key, Instant now) {
        Deque<Instant> times = events.get(key);
        if (times == null) {
            return Optional.empty();
        }
        if (!times.isEmpty() && times.peekLast().isAfter(now)) { // the clock moved backwards
            times.clear();
        }
        evictExpired(times, now);
        return times.size() < limit
                ? Optional.empty()
                : Optional.of(Duration.between(now, times.peekFirst().plus(window)));
    }

    public void increment(String key, Instant now) {
        Deque<Instant> times = events.getOrDefault(key, new ArrayDeque<>());
        evictExpired(times, now);
        times.addLast(now);
        events.remove(key); // move to the end
        events.put(key, times);
        while (events.size() > maxKeys || oldestKeyTime().isBefore(now.minus(window))) {
            events.remove(events.keySet().iterator().next());
        }
    }

    private Instant oldestKeyTime() {
        Instant last = events.values().iterator().next().peekLast();
        return last == null ? Instant.MIN : last;
    }

    private void evictExpired(Deque<Instant> times, Instant now) {
        while (!times.isEmpty() && times.peekFirst().isBefore(now.minus(window))) {
            times.removeFirst();
        }
    }

    /** Removes the key's most recent event. */
    public void decrement(String key) {
        Deque<Instant> times = events.get(key);
        if (times != null) {
            times.pollLast();
        }
    }

    public void reset(String key) {
        events.remove(key);
    }

    public int size() {
        return events.size();
    }
}

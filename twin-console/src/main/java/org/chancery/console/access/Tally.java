package org.chancery.console.access;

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
final class Tally {

    private final int most;
    private final Duration window;
    private final int keys;

    /** Least recently counted key first. */
    private final Map<String, Deque<Instant>> counted = new LinkedHashMap<>();

    /**
     * @param most maximum events per key within the window
     * @param keys maximum number of tracked keys
     */
    Tally(int most, Duration window, int keys) {
        this.most = most;
        this.window = window;
        this.keys = keys;
    }

    /** Returns the time until the key is below its limit, or empty if it already is. */
    Optional<Duration> wait(String key, Instant now) {
        Deque<Instant> times = counted.get(key);
        if (times == null) {
            return Optional.empty();
        }
        if (!times.isEmpty() && times.peekLast().isAfter(now)) { // the clock moved backwards
            times.clear();
        }
        dropOld(times, now);
        return times.size() < most
                ? Optional.empty()
                : Optional.of(Duration.between(now, times.peekFirst().plus(window)));
    }

    void count(String key, Instant now) {
        Deque<Instant> times = counted.getOrDefault(key, new ArrayDeque<>());
        dropOld(times, now);
        times.addLast(now);
        counted.remove(key); // move to the end
        counted.put(key, times);
        while (counted.size() > keys || longestAgo().isBefore(now.minus(window))) {
            counted.remove(counted.keySet().iterator().next());
        }
    }

    private Instant longestAgo() {
        Instant last = counted.values().iterator().next().peekLast();
        return last == null ? Instant.MIN : last;
    }

    private void dropOld(Deque<Instant> times, Instant now) {
        while (!times.isEmpty() && times.peekFirst().isBefore(now.minus(window))) {
            times.removeFirst();
        }
    }

    /** Removes the key's most recent event. */
    void takeBack(String key) {
        Deque<Instant> times = counted.get(key);
        if (times != null) {
            times.pollLast();
        }
    }

    void forget(String key) {
        counted.remove(key);
    }

    int size() {
        return counted.size();
    }
}

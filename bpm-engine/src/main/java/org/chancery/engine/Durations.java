package org.chancery.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A compact histogram of durations, with buckets one per cent wide. Unlike percentiles, buckets can be added, so
 * merging shards or periods gives the same percentiles as counting them together.
 *
 * @param bands in any order; buckets with the same number are merged
 */
public record Durations(List<Band> bands) {

    public static final Durations NONE = new Durations(List.of());

    /** @param number the bucket index, which increases with duration */
    public record Band(int number, long count, long longestMillis) {

        public Band plus(Band more) {
            return new Band(number, count + more.count, Math.max(longestMillis, more.longestMillis));
        }
    }

    public Durations {
        TreeMap<Integer, Band> byNumber = new TreeMap<>();
        bands.forEach(band -> byNumber.merge(band.number(), band, Band::plus));
        bands = List.copyOf(byNumber.values());
    }

    public long count() {
        return bands.stream().mapToLong(Band::count).sum();
    }

    public Durations plus(Durations more) {
        return new Durations(Stream.concat(bands.stream(), more.bands.stream()).toList());
    }

    /**
     * Returns the nearest-rank percentile. The result is an observed duration, never below the exact percentile and at
     * most about one per cent above it. The 100th percentile is the maximum.
     *
     * @param percent 1 to 100
     * @return empty if there are no durations
     */
    public Optional<Duration> percentile(int percent) {
        long left = rank(percent);
        for (Band band : bands) {
            left -= band.count();
            if (left <= 0) {
                return Optional.of(Duration.ofMillis(band.longestMillis()));
            }
        }
        return Optional.empty();
    }

    /** Returns the one-based rank of a percentile among the sorted durations. */
    long rank(int percent) {
        return Math.ceilDiv(count() * percent, 100);
    }
}

package org.chancery.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Many durations in little room: counted in bands that are one per cent wide. Percentiles cannot be added up, bands can,
 * so the durations of several shards or periods give the same percentiles as if they had been counted together.
 *
 * @param bands in any order; those of one number are put together
 */
public record Durations(List<Band> bands) {

    public static final Durations NONE = new Durations(List.of());

    /** @param number grows with the durations in it */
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
     * A duration that was measured and that so many per cent did not exceed (nearest rank): never below the exact
     * percentile, and at most about one per cent above it. That of 100 is the longest.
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

    /** The place of a percentile among the durations in order, from 1. */
    long rank(int percent) {
        return Math.ceilDiv(count() * percent, 100);
    }
}

package org.chancery.features.reports.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A compact histogram of durations, with buckets one per cent wide. Unlike percentiles, buckets can be added, so
 * merging shards or periods gives the same percentiles as counting them together.
 *
 * @param buckets in any order; buckets with the same number are merged
 */
public record DurationHistogram(List<Bucket> buckets) {

    public static final DurationHistogram EMPTY = new DurationHistogram(List.of());

    /** @param number the bucket index, which increases with duration */
    public record Bucket(int number, long count, long maxMillis) {

        public Bucket plus(Bucket other) {
            return new Bucket(number, count + other.count, Math.max(maxMillis, other.maxMillis));
        }
    }

    public DurationHistogram {
        TreeMap<Integer, Bucket> byNumber = new TreeMap<>();
        buckets.forEach(bucket -> byNumber.merge(bucket.number(), bucket, Bucket::plus));
        buckets = List.copyOf(byNumber.values());
    }

    public long count() {
        return buckets.stream().mapToLong(Bucket::count).sum();
    }

    public DurationHistogram plus(DurationHistogram other) {
        return new DurationHistogram(
                Stream.concat(buckets.stream(), other.buckets.stream()).toList());
    }

    /**
     * Returns the nearest-rank percentile. The result is an observed duration, never below the exact percentile and at
     * most about one per cent above it. The 100th percentile is the maximum.
     *
     * @param percent 1 to 100
     * @return empty if there are no durations
     */
    public Optional<Duration> percentile(int percent) {
        long remaining = rank(percent);
        for (Bucket bucket : buckets) {
            remaining -= bucket.count();
            if (remaining <= 0) {
                return Optional.of(Duration.ofMillis(bucket.maxMillis()));
            }
        }
        return Optional.empty();
    }

    /** Returns the one-based rank of a percentile among the sorted durations. */
    long rank(int percent) {
        return Math.ceilDiv(count() * percent, 100);
    }
}

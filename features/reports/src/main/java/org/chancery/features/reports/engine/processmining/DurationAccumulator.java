package org.chancery.features.reports.engine.processmining;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.DurationHistogram.Bucket;
import org.chancery.features.reports.engine.statistics.DurationBuckets;

/** Accumulates durations in the same histogram buckets that the database queries use. */
final class DurationAccumulator {

    private final Map<Integer, Bucket> bands = new HashMap<>();
    private Duration sum = Duration.ZERO;

    void add(Duration time) {
        add(time, false);
    }

    /** @param overTarget whether the duration exceeds a target; the bucket that contains the target is split there */
    void add(Duration time, boolean overTarget) {
        Bucket band =
                new Bucket(2 * DurationBuckets.bucketOf(time.toMillis()) + (overTarget ? 1 : 0), 1, time.toMillis());
        bands.merge(band.number(), band, Bucket::plus);
        sum = sum.plus(time);
    }

    Duration sum() {
        return sum;
    }

    DurationHistogram durations() {
        return new DurationHistogram(List.copyOf(bands.values()));
    }
}

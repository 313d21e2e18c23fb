package org.chancery.engine.insight;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Durations;
import org.chancery.engine.Durations.Band;
import org.chancery.engine.statistics.Bands;

/** Accumulates durations in the same histogram buckets that the database queries use. */
final class Times {

    private final Map<Integer, Band> bands = new HashMap<>();
    private Duration sum = Duration.ZERO;

    void add(Duration time) {
        add(time, false);
    }

    /** @param over whether the duration exceeds a target; the bucket that contains the target is split there */
    void add(Duration time, boolean over) {
        Band one = new Band(2 * Bands.number(time.toMillis()) + (over ? 1 : 0), 1, time.toMillis());
        bands.merge(one.number(), one, Band::plus);
        sum = sum.plus(time);
    }

    Duration sum() {
        return sum;
    }

    Durations durations() {
        return new Durations(List.copyOf(bands.values()));
    }
}

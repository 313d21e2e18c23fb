package org.chancery.features.city.twin.quality;

import java.time.Duration;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;

/** The assessment state of one attribute of one device. Times are device times in milliseconds. */
final class SeriesQualityState {

    /** Fewer equal values count as coincidence, however far apart they are. */
    private static final int MIN_EQUAL_VALUES = 6;

    /** The share of the tolerance below which a drift ends, so that noise does not end it. */
    private static final double DRIFT_END = 0.9;

    /** Limits the weight of one reading after a long silence. */
    private static final long MAX_STEP_MILLIS = Duration.ofHours(1).toMillis();

    private final CityDomain.Quality profile;
    private double value = Double.NaN;
    private long at;
    private long step;
    private long equalSince;
    private long equalCount;
    private long idleAt;
    private double meanExcess;
    private ReadingQuality quality = ReadingQuality.TRUSTED;

    SeriesQualityState(CityDomain.Quality profile) {
        this.profile = profile;
    }

    /** Resumes from a reading assessed by another node or an earlier run, so a suspicion survives failover. */
    void resume(SensorReading last, double number) {
        record(last.at().toEpochMilli(), number);
        quality = last.quality();
        if (quality == ReadingQuality.STUCK) {
            equalSince -= stuckMillis();
            equalCount = MIN_EQUAL_VALUES;
        }
    }

    void record(long time, double number) {
        boolean first = Double.isNaN(value);
        step = first ? 0 : Math.clamp(time - at, 0, MAX_STEP_MILLIS);
        if (number == value) {
            equalCount++;
        } else {
            equalCount = 1;
            equalSince = time;
        }
        if (number == 0) {
            idleAt = time;
        }
        value = number;
        at = time;
    }

    boolean isFrozen() {
        return equalCount >= MIN_EQUAL_VALUES && at - equalSince >= stuckMillis();
    }

    /** Returns whether the value has been non-zero for at least the freeze duration. */
    boolean hasBeenActive() {
        return value > 0 && at - idleAt >= stuckMillis();
    }

    /**
     * Adds the last value's deviation from its neighbours to the moving average. The value itself must also deviate, in
     * the same direction, because the average stays high for hours after a real local peak has spread or passed.
     *
     * @param nearest the nearest value within the neighbours' range
     * @return whether the series is drifting
     */
    boolean updateDrift(CityDomain.Tolerance drift, double nearest) {
        double excess = value - nearest;
        double tolerance = drift.at(nearest);
        boolean drifting = quality == ReadingQuality.DRIFTING;
        if (drifting && meanExcess == 0) {
            meanExcess = Math.copySign(tolerance, excess); // resumed
        }
        meanExcess += (excess - meanExcess)
                * (1
                        - Math.exp(-(double) step
                                / Duration.ofHours(profile.driftHours()).toMillis()));
        double limit = drifting ? DRIFT_END * tolerance : tolerance;
        return Math.min(meanExcess, excess) > limit || Math.max(meanExcess, excess) < -limit;
    }

    boolean hasValueNear(long time, long millis) {
        return !Double.isNaN(value) && Math.abs(time - at) <= millis;
    }

    CityDomain.Quality profile() {
        return profile;
    }

    double value() {
        return value;
    }

    ReadingQuality quality() {
        return quality;
    }

    void setQuality(ReadingQuality verdict) {
        quality = verdict;
    }

    private long stuckMillis() {
        return Duration.ofMinutes(profile.stuckAfterMinutes()).toMillis();
    }
}

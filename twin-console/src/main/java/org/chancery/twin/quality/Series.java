package org.chancery.twin.quality;

import java.time.Duration;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/** The assessment state of one attribute of one device. Times are device times in milliseconds. */
final class Series {

    /** Fewer equal values count as coincidence, however far apart they are. */
    private static final int FEWEST_EQUAL = 6;

    /** The time constant of the moving average that detects drift. */
    private static final double DRIFT_MILLIS = Duration.ofHours(3).toMillis();

    /** Limits the weight of one reading after a long silence. */
    private static final long LONGEST_STEP = Duration.ofHours(1).toMillis();

    private final Measure measure;
    private double value = Double.NaN;
    private long at;
    private long step;
    private long equalSince;
    private long equal;
    private long idleAt;
    private double meanExcess;
    private Quality quality = Quality.TRUSTED;

    Series(Measure measure) {
        this.measure = measure;
    }

    /** Resumes from a reading assessed by another node or an earlier run, so a suspicion survives failover. */
    void resume(Reading last, double number) {
        note(last.at().toEpochMilli(), number);
        quality = last.quality();
        if (quality == Quality.STUCK) {
            equalSince -= measure.frozenAfter().toMillis();
            equal = FEWEST_EQUAL;
        }
    }

    void note(long time, double number) {
        boolean first = Double.isNaN(value);
        step = first ? 0 : Math.clamp(time - at, 0, LONGEST_STEP);
        if (number == value) {
            equal++;
        } else {
            equal = 1;
            equalSince = time;
        }
        if (number == 0) {
            idleAt = time;
        }
        value = number;
        at = time;
    }

    boolean isFrozen() {
        return equal >= FEWEST_EQUAL && at - equalSince >= measure.frozenAfter().toMillis();
    }

    /** Returns whether the value has been non-zero for at least the freeze duration. */
    boolean hasBeenBusy() {
        return value > 0 && at - idleAt >= measure.frozenAfter().toMillis();
    }

    /**
     * Adds the last value's deviation from its neighbours to the moving average. A drift ends at half the tolerance.
     *
     * @return whether the series is drifting
     */
    boolean drifts(double excess, double tolerated) {
        boolean drifting = quality == Quality.DRIFTING;
        if (drifting && meanExcess == 0) {
            meanExcess = Math.copySign(tolerated, excess); // resumed
        }
        meanExcess += (excess - meanExcess) * (1 - Math.exp(-step / DRIFT_MILLIS));
        return Math.abs(meanExcess) > (drifting ? tolerated / 2 : tolerated);
    }

    boolean isKnownAround(long time, long millis) {
        return !Double.isNaN(value) && Math.abs(time - at) <= millis;
    }

    Measure measure() {
        return measure;
    }

    double value() {
        return value;
    }

    Quality quality() {
        return quality;
    }

    void judged(Quality verdict) {
        quality = verdict;
    }
}

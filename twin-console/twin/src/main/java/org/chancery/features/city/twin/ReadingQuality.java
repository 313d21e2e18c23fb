package org.chancery.features.city.twin;

/**
 * The trust level of a reading, with the reason. Rules use only trusted readings; rejected ones go to the history only.
 */
public enum ReadingQuality {
    TRUSTED(Verdict.TRUST),
    NEIGHBOURS_DISAGREE(Verdict.SUSPECT),
    DRIFTING(Verdict.SUSPECT),
    STUCK(Verdict.SUSPECT),
    CLOCK_SHIFTED(Verdict.REJECT),
    IMPOSSIBLE(Verdict.REJECT),
    /** An encrypted household reading that was not rejected. Its exact quality requires the key. */
    SEALED(Verdict.SUSPECT),
    /** Delayed in transit, not caused by the device's clock. Too old for a neighbour to corroborate. */
    LATE(Verdict.REJECT);

    public enum Verdict {
        TRUST,
        SUSPECT,
        REJECT
    }

    private final Verdict verdict;

    ReadingQuality(Verdict verdict) {
        this.verdict = verdict;
    }

    public Verdict verdict() {
        return verdict;
    }

    /** Returns whether the timestamp was close to the arrival time, so that the reading reflects the present. */
    public boolean isTimely() {
        return this != CLOCK_SHIFTED && this != LATE;
    }
}

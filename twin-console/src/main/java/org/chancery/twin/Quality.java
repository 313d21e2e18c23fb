package org.chancery.twin;

/** How far a reading is believed, and why not. Rules act on trusted ones alone; rejected ones are history only. */
public enum Quality {
    TRUSTED(Verdict.TRUST),
    NEIGHBOURS_DISAGREE(Verdict.SUSPECT),
    DRIFTING(Verdict.SUSPECT),
    STUCK(Verdict.SUSPECT),
    CLOCK_SHIFTED(Verdict.REJECT),
    IMPOSSIBLE(Verdict.REJECT),
    /** A household's, and not rejected: more cannot be told without its key. */
    SEALED(Verdict.SUSPECT),
    /** Held up on its way, by no fault of its device's clock. No neighbour can bear it out any more. */
    LATE(Verdict.REJECT);

    public enum Verdict {
        TRUST,
        SUSPECT,
        REJECT
    }

    private final Verdict verdict;

    Quality(Verdict verdict) {
        this.verdict = verdict;
    }

    public Verdict verdict() {
        return verdict;
    }

    /** Whether its time was about that of its arrival; otherwise it says nothing of the present. */
    public boolean isTimely() {
        return this != CLOCK_SHIFTED && this != LATE;
    }
}

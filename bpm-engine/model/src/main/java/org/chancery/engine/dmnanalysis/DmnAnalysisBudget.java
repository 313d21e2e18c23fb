package org.chancery.engine.dmnanalysis;

/**
 * Bounds time and memory, since finding a gap is as hard as satisfiability. It counts steps (a few nanoseconds or one
 * byte each) rather than time, so every node gets the same result.
 */
final class DmnAnalysisBudget {

    /** Thrown when the budget is used up. */
    static final class ExhaustedException extends RuntimeException {

        private ExhaustedException() {
            super(null, null, false, false);
        }
    }

    private static final long STEPS_PER_DEPLOYMENT = 300_000_000;
    private static final long STEPS_PER_TABLE = 100_000_000;

    private long remaining = STEPS_PER_DEPLOYMENT;
    private long remainingForTable = STEPS_PER_TABLE;

    /** Resets the per-table budget, which stops one table from starving the others. */
    void nextTable() {
        remainingForTable = STEPS_PER_TABLE;
    }

    void spend(long steps) {
        remaining -= steps;
        remainingForTable -= steps;
        if (remaining < 0 || remainingForTable < 0) {
            throw new ExhaustedException();
        }
    }
}

package org.chancery.engine.table;

/**
 * Bounds time and memory, since finding a gap is as hard as satisfiability. It counts steps (a few nanoseconds or one
 * byte each) rather than time, so every node gets the same result.
 */
final class Effort {

    /** Thrown when the budget is used up. */
    static final class Spent extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Spent() {
            super(null, null, false, false);
        }
    }

    private static final long OF_A_DEPLOYMENT = 300_000_000;
    private static final long OF_A_TABLE = 100_000_000;

    private long left = OF_A_DEPLOYMENT;
    private long share = OF_A_TABLE;

    /** Resets the per-table budget, which stops one table from starving the others. */
    void nextTable() {
        share = OF_A_TABLE;
    }

    void spend(long steps) {
        left -= steps;
        share -= steps;
        if (left < 0 || share < 0) {
            throw new Spent();
        }
    }
}

package org.chancery.engine.table;

/**
 * Bounds time and memory, since finding a gap is as hard as satisfiability. It counts steps, each some nanoseconds or a
 * byte, and not time: every node says the same of the same files.
 */
final class Effort {

    /** The steps are used up. */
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

    /** One table does not take what the others need. */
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

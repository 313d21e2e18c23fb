package org.chancery.ledger.log;

/**
 * Verifies a store from its first bundle to the end of its journal, in steps between which the store may change. Holds
 * at most one bundle or frame in memory. Not thread-safe: the store locks each step.
 */
final class LogStoreScrubber {

    private static final long NO_JOURNAL = -1;

    private final LogStoreState state;
    private final long size;
    private long bundle;
    private long journalBase = NO_JOURNAL;
    private long position;
    private long end;

    LogStoreScrubber(LogStoreState state) {
        this.state = state;
        this.size = state.tree().size();
    }

    /**
     * Verifies the next bundle, including newly finalised ones, or else the next journal frame.
     *
     * @return whether more steps remain
     */
    boolean step() {
        if (bundle < state.bundleCount()) {
            state.verifyBundle(bundle);
            bundle++;
            return true;
        }
        if (journalBase != state.base()) {
            boolean complete = journalBase != NO_JOURNAL && state.base() >= size;
            journalBase = state.base();
            position = 0;
            end = complete ? 0 : state.journalLength();
        }
        if (position >= end) {
            return false;
        }
        position = state.verifyFrame(position);
        return true;
    }
}

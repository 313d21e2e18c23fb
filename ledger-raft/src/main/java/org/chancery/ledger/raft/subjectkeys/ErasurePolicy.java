package org.chancery.ledger.raft.subjectkeys;

/** Limits what the leader of the subject key group can do to this voter's keys. Thread-safe. */
public interface ErasurePolicy {

    /** Trusts the leader. */
    ErasurePolicy NONE = new ErasurePolicy() {
        @Override
        public boolean isActive() {
            return false;
        }

        @Override
        public boolean allows(String subjectId) {
            return true;
        }
    };

    /** Returns whether the leader may belong to another organisation. */
    boolean isActive();

    /**
     * Returns whether the main ledger allows the erasure of this key.
     *
     * @throws LedgerException if this voter cannot tell yet
     */
    boolean allows(String subjectId);
}

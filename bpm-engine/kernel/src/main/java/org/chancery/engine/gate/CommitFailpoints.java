package org.chancery.engine.gate;

import org.chancery.ledger.LedgerEntry;

/** Hooks at each stage of a commit, where fault injection tests can stop the process. A no-op in production. */
@FunctionalInterface
public interface CommitFailpoints {

    CommitFailpoints NONE = (step, record) -> {};

    /** Called on the committing thread. */
    void onStep(Step step, LedgerEntry record);

    /** The steps of one commit, in order. */
    enum Step {
        /** The record is complete but has not left this node. */
        BEFORE_PROPOSE,
        /** The record is about to be sent to the group; the next call blocks until the group responds. */
        PROPOSING,
        /** A quorum has persisted the record. */
        AFTER_QUORUM,
        /** The database transaction has marked the leaf as applied and is about to commit. */
        BEFORE_COMMIT,
        /** The change is visible in the database. */
        AFTER_COMMIT,
        /** The call is about to return. */
        BEFORE_REPLY
    }
}

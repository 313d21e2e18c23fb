package org.chancery.ledger.witness;

import org.chancery.ledger.Head;
import org.chancery.ledger.verify.ProofVerifier;

/**
 * This log's published state, against which remote statements are validated.
 *
 * @param head a cosigned head
 * @param log the log, at least that large
 */
record ShownLog(Head head, LogView log) {

    /** Checks that the stated head belongs to this log's published history. */
    void requireHistory(Head stated) throws Trouble {
        if (stated.size() > head.size()) {
            throw new Trouble("it covers " + stated.size() + " entries, more than are cosigned here");
        }
        boolean same = stated.size() == head.size()
                ? stated.equals(head)
                : stated.size() == 0
                        ? stated.equals(CheckpointRules.NOTHING)
                        : ProofVerifier.consistent(stated, head, log.consistencyProof(stated.size(), head.size()));
        if (!same) {
            throw new Trouble("it refers to another history of this log: compare its checkpoint with this log's");
        }
    }
}

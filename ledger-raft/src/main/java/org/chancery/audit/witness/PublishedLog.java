package org.chancery.audit.witness;

import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MerkleProofVerifier;
import org.chancery.ledger.witness.LogView;

/**
 * This log's published state, against which remote statements are validated.
 *
 * @param head a cosigned head
 * @param log the log, at least that large
 */
record PublishedLog(TreeHead head, LogView log) {

    /** Checks that the stated head belongs to this log's published history. */
    void requirePrefix(TreeHead stated) throws RemoteWitnessException {
        if (stated.size() > head.size()) {
            throw new RemoteWitnessException("it covers " + stated.size() + " entries, more than are cosigned here");
        }
        boolean same = stated.size() == head.size()
                ? stated.equals(head)
                : stated.size() == 0
                        ? stated.equals(TreeHead.EMPTY)
                        : MerkleProofVerifier.verifyConsistency(
                                stated, head, log.consistencyProof(stated.size(), head.size()));
        if (!same) {
            throw new RemoteWitnessException(
                    "it refers to another history of this log: compare its checkpoint with this log's");
        }
    }
}

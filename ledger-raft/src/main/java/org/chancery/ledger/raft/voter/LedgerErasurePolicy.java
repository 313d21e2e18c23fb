package org.chancery.ledger.raft.voter;

import java.time.Duration;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.consortium.ConsortiumFilter;
import org.chancery.ledger.raft.subjectkeys.ErasurePolicy;
import org.chancery.ledger.raft.transport.LeafTransfer;

/** Allows an erasure if the validator of the main ledger does. Before it refuses one, it catches up with that ledger. */
public record LedgerErasurePolicy(VoterSlot slot, ConsortiumFilter consortium) implements ErasurePolicy {

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public boolean isActive() {
        return consortium.isShared();
    }

    @Override
    public boolean allows(String subjectId) {
        if (!isActive() || consortium.isErasable(subjectId)) {
            return true;
        }
        RaftVoter voter = slot.requireRunning().voter();
        voter.catchUp(voter.membership().ledgerGroup(), LeafTransfer.headRequest(), CATCH_UP_TIMEOUT);
        return consortium.isErasable(subjectId);
    }
}

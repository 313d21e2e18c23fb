package org.chancery.ledger.raft.group;

import java.util.Optional;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.voter.VoterSlot;

/** One voter's view of a shard ledger. It serves an engine like the main ledger, but has its own leader. */
final class ShardLedger extends VoterLedger {
    private final String name;

    ShardLedger(VoterSlot slot, String name, LocalVoterGroup group) {
        super(slot, slot.dispatcher(name), group, SideLedgerService.none());
        this.name = name;
    }

    @Override
    LedgerReplica replica() {
        return slot.requireReplica(name);
    }

    @Override
    public Optional<ClusterMessaging> messaging() {
        return group.isStandalone() ? Optional.empty() : Optional.of(slot.rpc().forShard(name));
    }

    @Override
    public WitnessService witnesses() {
        return group.witnesses().forShard(name);
    }

    @Override
    public LedgerStatus status() {
        return group.status(slot, Optional.of(name));
    }

    /** Does nothing; the ledger is closed with its voter. */
    @Override
    public void close() {}
}

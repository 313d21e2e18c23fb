package org.chancery.ledger.raft;

import java.util.Optional;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.Members;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.Witnesses;

/** One voter's view of a shard ledger. It serves an engine like the main ledger, but has its own leader. */
final class ShardLedger extends VoterLedger {

    private final VoterSlot slot;
    private final LocalGroup group;
    private final String name;

    ShardLedger(VoterSlot slot, String name, LocalGroup group) {
        super(slot, slot.delivery(name), group, SideLedgers.none());
        this.slot = slot;
        this.group = group;
        this.name = name;
    }

    @Override
    LedgerMember member() {
        return slot.required(name);
    }

    @Override
    public Optional<Members> members() {
        return group.isAlone() ? Optional.empty() : Optional.of(slot.questions().ofShard(name));
    }

    @Override
    public Witnesses witnesses() {
        return group.witnesses().ofShard(name);
    }

    @Override
    public LedgerStatus status() {
        return group.status(slot, Optional.of(name));
    }

    /** Does nothing; the ledger is closed with its voter. */
    @Override
    public void close() {}
}

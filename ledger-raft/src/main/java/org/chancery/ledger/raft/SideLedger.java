package org.chancery.ledger.raft;

import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.Witnesses;

/** One voter's view of a side ledger. Its checkpoints are anchored in the main ledger rather than cosigned. */
final class SideLedger extends VoterLedger {

    private final VoterSlot slot;
    private final LocalGroup group;
    private final String name;

    SideLedger(VoterSlot slot, String name, LocalGroup group) {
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
    public Committed append(Entry entry, long term) {
        requireRoom();
        return super.append(entry, term);
    }

    @Override
    public List<Committed> append(List<Entry> entries, long term) {
        requireRoom();
        return super.append(entries, term);
    }

    /** High-volume data must not use up the disk space that cases need. */
    private void requireRoom() {
        if (disk().isLow()) {
            throw new LedgerException.Unavailable(
                    "The ledger " + name + " accepts no entries until the disk has space: " + disk().words()
                            + ". Nothing was changed; retry later",
                    null);
        }
    }

    @Override
    public Witnesses witnesses() {
        return Witnesses.none();
    }

    /** The peers are those of the main ledger; the leader and tree head may differ. */
    @Override
    public LedgerStatus status() {
        LedgerStatus main = group.status(slot, Optional.empty());
        LedgerMember member = member();
        DivisionInfo info = member.division().getInfo();
        return new LedgerStatus(
                slot.required().sides().origin(name),
                info.getCurrentTerm(),
                Optional.ofNullable(info.getLeaderId()).map(RaftPeerId::toString),
                writableTerm().isPresent() || info.isFollower() && info.getLeaderId() != null,
                main.personKeys(),
                main.singleMachine(),
                member.store().head(),
                main.peers().stream()
                        .map(peer -> new LedgerStatus.Peer(
                                peer.id(),
                                peer.address(),
                                peer.role(),
                                peer.kind(),
                                Optional.of(member.store().head())
                                        .filter(own -> peer.id().equals(slot.id())),
                                peer.trouble()))
                        .toList());
    }

    /** Does nothing; the ledger is closed with its voter. */
    @Override
    public void close() {}
}

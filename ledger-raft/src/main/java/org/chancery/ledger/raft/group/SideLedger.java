package org.chancery.ledger.raft.group;

import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.voter.VoterSlot;

/** One voter's view of a side ledger. Its checkpoints are anchored in the main ledger rather than cosigned. */
final class SideLedger extends VoterLedger {
    private final String name;

    SideLedger(VoterSlot slot, String name, LocalVoterGroup group) {
        super(slot, slot.dispatcher(name), group, SideLedgerService.none());
        this.name = name;
    }

    @Override
    LedgerReplica replica() {
        return slot.requireReplica(name);
    }

    @Override
    public AppendResult append(LedgerEntry entry, long term) {
        requireDiskSpace();
        return super.append(entry, term);
    }

    @Override
    public List<AppendResult> append(List<LedgerEntry> entries, long term) {
        requireDiskSpace();
        return super.append(entries, term);
    }

    /** Empty on a shared ledger; see {@code SideLedgerFilter}. */
    @Override
    public Optional<Long> writableTerm() {
        return super.writableTerm()
                .filter(_ -> !group.ledger(slot.id()).memberScope().isShared());
    }

    /** High-volume data must not use up the disk space that cases need. */
    private void requireDiskSpace() {
        if (disk().isLow()) {
            throw new LedgerException.Unavailable(
                    "The ledger " + name + " accepts no entries until the disk has space: " + disk().describe()
                            + ". Nothing was changed; retry later");
        }
    }

    @Override
    public WitnessService witnesses() {
        return WitnessService.none();
    }

    /** The peers are those of the main ledger; the leader and tree head may differ. */
    @Override
    public LedgerStatus status() {
        LedgerStatus main = group.status(slot, Optional.empty());
        LedgerReplica member = replica();
        DivisionInfo info = member.division().getInfo();
        return new LedgerStatus(
                slot.requireRunning().sideLedgers().origin(name),
                info.getCurrentTerm(),
                Optional.ofNullable(info.getLeaderId()).map(RaftPeerId::toString),
                writableTerm().isPresent() || info.isFollower() && info.getLeaderId() != null,
                main.subjectKeyQuorum(),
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
                                peer.failure()))
                        .toList());
    }

    /** Does nothing; the ledger is closed with its voter. */
    @Override
    public void close() {}
}

package org.chancery.ledger.raft;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.LedgerStatus.Role;
import org.chancery.ledger.NodeRole;

/**
 * Collects the current status of a ledger group and the subject key group from the local voters.
 *
 * @param shard the group's shard; empty for the main ledger
 * @param slots the voters of this process, the engine's first
 */
record GroupStatus(
        Optional<String> shard,
        List<VoterSlot> slots,
        Membership membership,
        boolean oneMachine,
        Predicate<String> running) {

    LedgerStatus seenBy(VoterSlot viewer) {
        Optional<DivisionInfo> member = info(viewer, this::ledger);
        return new LedgerStatus(
                shard.map(membership::sideOrigin).orElse(membership.origin()),
                member.map(DivisionInfo::getCurrentTerm).orElse(0L),
                member.map(DivisionInfo::getLeaderId).map(RaftPeerId::toString),
                slots.stream().anyMatch(slot -> works(group(slot, this::ledger))),
                works(group(slots.getFirst(), Voter::persons)), // keys are written through the first voter
                oneMachine,
                viewer.head(shard),
                membership.peers().stream().map(peer -> peer(peer, viewer)).toList());
    }

    private RaftServer.Division ledger(Voter voter) {
        return shard.map(membership::sideGroup).map(voter::division).orElseGet(voter::ledger);
    }

    private Optional<PeerHeads> others(RunningVoter viewer) {
        return shard.isEmpty()
                ? viewer.others()
                : shard.flatMap(viewer.sides()::lead).map(ShardLead::others);
    }

    /** A leader checks its majority directly; a follower assumes one while it is in contact with the leader. */
    private boolean works(Optional<RaftServer.Division> member) {
        return member.flatMap(group -> new Leadership(group, running).writableTerm())
                        .isPresent()
                || slots.size() < membership.peers().size()
                        && member.map(RaftServer.Division::getInfo)
                                .filter(GroupStatus::hearsLeader)
                                .isPresent();
    }

    private static boolean hearsLeader(DivisionInfo member) {
        return member.isFollower()
                && member.getLeaderId() != null
                && member.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
                        <= RaftSettings.ANSWERED_RECENTLY.toMillis();
    }

    private Peer peer(RaftPeer peer, VoterSlot viewer) {
        String id = peer.getId().toString();
        return slots.stream()
                .filter(slot -> slot.id().equals(id))
                .findFirst()
                .map(slot -> here(peer, slot))
                .orElseGet(() -> elsewhere(peer, viewer));
    }

    private String kind(VoterSlot slot) {
        boolean alone = slots.size() == membership.peers().size();
        boolean leads = info(slot, this::ledger).filter(DivisionInfo::isLeader).isPresent();
        return alone ? slot.kind() : kind(slot.id(), leads, slot);
    }

    /** In a cluster the leader executes commands, and other nodes with a database are standbys. */
    private static String kind(String id, boolean leads, VoterSlot viewer) {
        NodeRole acting = leads ? NodeRole.ENGINE : NodeRole.STANDBY;
        return (viewer.questions().roster().isLogOnly(id) ? NodeRole.LOG_ONLY : acting).word();
    }

    private Peer here(RaftPeer peer, VoterSlot slot) {
        return new Peer(
                slot.id(),
                peer.getAddress(),
                info(slot, this::ledger).map(GroupStatus::role).orElse(Role.UNREACHABLE),
                kind(slot),
                Optional.of(slot.head(shard)),
                slot.refusal().map(LedgerException::getMessage));
    }

    private Peer elsewhere(RaftPeer peer, VoterSlot viewer) {
        String id = peer.getId().toString();
        Optional<PeerHeads> heads = viewer.running().flatMap(this::others);
        boolean leads = info(viewer, this::ledger)
                .map(DivisionInfo::getLeaderId)
                .filter(peer.getId()::equals)
                .isPresent();
        boolean answers = heads.filter(known -> known.answers(id)).isPresent();
        return new Peer(
                id,
                peer.getAddress(),
                answers ? leads ? Role.LEADER : Role.FOLLOWER : Role.UNREACHABLE,
                kind(id, leads, viewer),
                heads.flatMap(known -> known.of(id)),
                Optional.empty());
    }

    private static Role role(DivisionInfo info) {
        if (!info.isAlive()) {
            return Role.UNREACHABLE;
        }
        return switch (info.getCurrentRole()) {
            case LEADER -> Role.LEADER;
            case CANDIDATE -> Role.CANDIDATE;
            default -> Role.FOLLOWER;
        };
    }

    private static Optional<DivisionInfo> info(VoterSlot slot, Function<Voter, RaftServer.Division> group) {
        return group(slot, group).map(RaftServer.Division::getInfo);
    }

    private static Optional<RaftServer.Division> group(VoterSlot slot, Function<Voter, RaftServer.Division> group) {
        try {
            return slot.running().map(running -> group.apply(running.voter()));
        } catch (LedgerException.Unavailable beingStopped) {
            return Optional.empty();
        }
    }
}

package org.chancery.ledger.raft.voter;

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
import org.chancery.ledger.raft.consensus.LeaderQuorumCheck;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.membership.RaftMembership;

/**
 * Collects the current status of a ledger group and the subject key group from the local voters.
 *
 * @param shard the group's shard; empty for the main ledger
 * @param slots the voters of this process, the engine's first
 */
public record LedgerStatusCollector(
        Optional<String> shard,
        List<VoterSlot> slots,
        RaftMembership membership,
        boolean singleMachine,
        Predicate<String> running) {

    /** Returns the status as this voter sees it. */
    public LedgerStatus collect(VoterSlot viewer) {
        Optional<DivisionInfo> member = info(viewer, this::ledger);
        return new LedgerStatus(
                shard.map(membership::sideOrigin).orElse(membership.origin()),
                member.map(DivisionInfo::getCurrentTerm).orElse(0L),
                member.map(DivisionInfo::getLeaderId).map(RaftPeerId::toString),
                slots.stream().anyMatch(slot -> hasQuorum(group(slot, this::ledger))),
                hasQuorum(group(
                        slots.getFirst(), RaftVoter::subjectKeyGroup)), // keys are written through the first voter
                singleMachine,
                viewer.head(shard),
                membership.peers().stream().map(peer -> peer(peer, viewer)).toList());
    }

    private RaftServer.Division ledger(RaftVoter voter) {
        return shard.map(membership::sideGroup).map(voter::division).orElseGet(voter::ledger);
    }

    private Optional<PeerHeadPoller> peerHeads(RunningVoter viewer) {
        return shard.isEmpty()
                ? viewer.peerHeads()
                : shard.flatMap(viewer.sideLedgers()::balancer).map(ShardLeaderBalancer::peerHeads);
    }

    /** A leader checks its majority directly; a follower assumes one while it is in contact with the leader. */
    private boolean hasQuorum(Optional<RaftServer.Division> member) {
        return member.flatMap(group -> new LeaderQuorumCheck(group, running).writableTerm())
                        .isPresent()
                || slots.size() < membership.peers().size()
                        && member.map(RaftServer.Division::getInfo)
                                .filter(LedgerStatusCollector::hasLeaderContact)
                                .isPresent();
    }

    private static boolean hasLeaderContact(DivisionInfo member) {
        return member.isFollower()
                && member.getLeaderId() != null
                && member.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
                        <= RaftSettings.RESPONSIVE_WITHIN.toMillis();
    }

    private Peer peer(RaftPeer peer, VoterSlot viewer) {
        String id = peer.getId().toString();
        return slots.stream()
                .filter(slot -> slot.id().equals(id))
                .findFirst()
                .map(slot -> localPeer(peer, slot))
                .orElseGet(() -> remotePeer(peer, viewer));
    }

    private String kind(VoterSlot slot) {
        boolean standalone = slots.size() == membership.peers().size();
        boolean leader = info(slot, this::ledger).filter(DivisionInfo::isLeader).isPresent();
        return standalone ? slot.kind() : kind(slot.id(), leader, slot);
    }

    /** In a cluster the leader executes commands, and other nodes with a database are standbys. */
    private static String kind(String id, boolean leader, VoterSlot viewer) {
        NodeRole acting = leader ? NodeRole.ENGINE : NodeRole.STANDBY;
        return (viewer.rpc().membership().isLogOnly(id) ? NodeRole.LOG_ONLY : acting).label();
    }

    private Peer localPeer(RaftPeer peer, VoterSlot slot) {
        return new Peer(
                slot.id(),
                peer.getAddress(),
                info(slot, this::ledger).map(LedgerStatusCollector::role).orElse(Role.UNREACHABLE),
                kind(slot),
                Optional.of(slot.head(shard)),
                slot.failure().map(LedgerException::getMessage));
    }

    private Peer remotePeer(RaftPeer peer, VoterSlot viewer) {
        String id = peer.getId().toString();
        Optional<PeerHeadPoller> heads = viewer.running().flatMap(this::peerHeads);
        boolean leader = info(viewer, this::ledger)
                .map(DivisionInfo::getLeaderId)
                .filter(peer.getId()::equals)
                .isPresent();
        boolean responsive = heads.filter(known -> known.isResponsive(id)).isPresent();
        return new Peer(
                id,
                peer.getAddress(),
                responsive ? leader ? Role.LEADER : Role.FOLLOWER : Role.UNREACHABLE,
                kind(id, leader, viewer),
                heads.flatMap(known -> known.headOf(id)),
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

    private static Optional<DivisionInfo> info(VoterSlot slot, Function<RaftVoter, RaftServer.Division> group) {
        return group(slot, group).map(RaftServer.Division::getInfo);
    }

    private static Optional<RaftServer.Division> group(VoterSlot slot, Function<RaftVoter, RaftServer.Division> group) {
        try {
            return slot.running().map(running -> group.apply(running.voter()));
        } catch (LedgerException.Unavailable beingStopped) {
            return Optional.empty();
        }
    }
}

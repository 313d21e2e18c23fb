package org.chancery.ledger;

import java.util.List;
import java.util.Optional;

/**
 * One node's view of its group.
 *
 * @param origin the log's name
 * @param term current Raft term
 * @param leader id of the leader, if known
 * @param quorum whether a majority of voters currently responds
 * @param subjectKeyQuorum whether the separate subject key group also has a quorum; without one, no key can be created
 *     or erased
 * @param singleMachine whether all voters run on this machine; such a group survives a process crash but not the loss
 *     of the disk
 * @param head size and root on this node
 * @param peers all voters
 */
public record LedgerStatus(
        String origin,
        long term,
        Optional<String> leader,
        boolean quorum,
        boolean subjectKeyQuorum,
        boolean singleMachine,
        TreeHead head,
        List<Peer> peers) {

    /** A voter's current Raft role. */
    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        UNREACHABLE
    }

    /**
     * One voter.
     *
     * @param id its name in the group
     * @param address host and port of its Raft endpoint
     * @param role its current Raft role
     * @param kind 'engine', 'standby' or 'log-only'
     * @param head its size and root, if known (always for voters in this process)
     * @param failure why it is unexpectedly down, e.g. a damaged store, with the remedy
     */
    public record Peer(
            String id, String address, Role role, String kind, Optional<TreeHead> head, Optional<String> failure) {}
}

package org.chancery.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The list of a cluster's nodes, identical on all of them and changed through the log. Each member validates a change
 * independently and applies it only if two people approved it on two different members. Unlisted nodes cannot connect.
 *
 * <p>Thread-safe.
 */
public interface ClusterMembership {

    /** Transition type of a membership change. */
    String CHANGE_TYPE = "nodes-confirmed";

    /** The member of that event which says that each node can check the others' wrapped keys. */
    String REPEATABLE_KEYS = "repeatable";

    /**
     * One node.
     *
     * @param id {@code voter-N}
     * @param address host and port of its Raft endpoint
     * @param fingerprint SHA-256 of its certificate, in hex
     * @param votes whether it has caught up and counts towards the quorum
     */
    record Node(String id, String address, String fingerprint, boolean votes, NodeRole role) {

        /** Creates a node with the default engine role. */
        public Node(String id, String address, String fingerprint, boolean votes) {
            this(id, address, fingerprint, votes, NodeRole.ENGINE);
        }
    }

    /**
     * The reason a change cannot be applied.
     *
     * @param code {@code stale}, {@code unreadable}, {@code taken}, {@code unknown}, {@code moved}, {@code too-few},
     *     {@code no-engine}, {@code too-few-databases}, {@code no-quorum}, {@code same-person}, {@code same-member} or
     *     {@code not-signed}
     * @param details named values for the message
     */
    record Rejection(String code, Map<String, String> details) {
        public Rejection {
            details = Map.copyOf(details);
        }
    }

    /** Returns the number of changes applied to the list. */
    long version();

    List<Node> nodes();

    /** Returns whether the node is listed with the role {@link NodeRole#LOG_ONLY}. */
    default boolean isLogOnly(String id) {
        return nodes().stream().anyMatch(node -> node.id().equals(id) && node.role() == NodeRole.LOG_ONLY);
    }

    /** Attests that this person, signed in on this node, proposes the change. */
    SignedApproval propose(MembershipChange change, String personId);

    /** Attests that this person, signed in on this node, confirms the proposal. */
    SignedApproval confirm(MembershipChange change, SignedApproval proposed, String personId);

    /** Validates the change against the current state, in particular that a majority would be reachable. */
    Optional<Rejection> validate(MembershipChange change);

    /** Validates the change and its two approvals. */
    Optional<Rejection> validate(MembershipChange change, SignedApproval proposed, SignedApproval confirmed);

    /**
     * Returns the fields of the {@link #CHANGE_TYPE} transition that makes all members apply the change. If a member is
     * revoked, they include a new group key wrapped for each remaining node.
     */
    Map<String, Object> transitionFields(MembershipChange change, SignedApproval proposed, SignedApproval confirmed);
}

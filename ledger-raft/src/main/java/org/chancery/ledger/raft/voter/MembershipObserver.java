package org.chancery.ledger.raft.voter;

import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.raft.consensus.NodeAndKeyObserver;

/** A cluster node's log observer, which also reports the membership that results from the log. */
public interface MembershipObserver extends NodeAndKeyObserver {

    /** Returns this node's view of the membership. */
    ClusterMembership nodes();

    /** Returns whether a member should lead only when no other can. */
    boolean isStandby(String member);
}

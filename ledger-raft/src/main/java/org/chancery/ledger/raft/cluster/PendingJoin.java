package org.chancery.ledger.raft.cluster;

import java.time.Duration;
import org.chancery.ledger.MembershipChange;

/** A node waiting to join a cluster, from {@link ClusterSetup#join} or {@link ClusterSetup#renew}. Not thread-safe. */
public final class PendingJoin {

    private final ClusterJoinClient member;

    PendingJoin(ClusterJoinClient member) {
        this.member = member;
    }

    /** Returns the change line that two administrators must approve; see {@link MembershipChange}. */
    public String change() {
        return member.change();
    }

    /** Returns the hex SHA-256 of the node's certificate, for the administrators to compare. */
    public String fingerprint() {
        return member.fingerprint();
    }

    /**
     * Polls the members until one has applied the change, then completes the data directory from its response.
     *
     * @return false on timeout; the call can be repeated
     */
    public boolean await(Duration timeout) {
        return member.await(timeout);
    }
}

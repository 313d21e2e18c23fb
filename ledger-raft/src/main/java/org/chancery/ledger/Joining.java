package org.chancery.ledger;

import java.time.Duration;
import org.chancery.ledger.raft.NewMember;

/** A node waiting to join a cluster, from {@link Cluster#join} or {@link Cluster#renew}. Not thread-safe. */
public final class Joining {

    private final NewMember member;

    Joining(NewMember member) {
        this.member = member;
    }

    /** Returns the change line that two administrators must approve; see {@link NodeOrder}. */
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
    public boolean await(Duration atMost) {
        return member.await(atMost);
    }
}

package org.chancery.ledger;

import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Request-response messaging between the members of a Raft group, outside the log. It uses the group's mutual TLS
 * connections, so both sides are authenticated as members.
 *
 * <p>Thread-safe.
 */
public interface ClusterMessaging {

    /** While a handler runs, the member that has sent the request, if it has used {@link #requestAsSelf}. */
    ScopedValue<String> SENDER = ScopedValue.newInstance();

    /** Name of this member, {@code voter-N}. */
    String self();

    /** Returns the cluster membership. */
    ClusterMembership membership();

    /** Returns the leader, as far as this member knows. */
    Optional<String> leader();

    /**
     * Confirms with a majority that this member is still the leader, so that its log has everything committed before
     * the call (Ongaro's dissertation, §6.4). A paused or partitioned leader would otherwise not notice a newer term
     * for a while. Returns within about half a second.
     */
    boolean confirmLeadership();

    /**
     * Sends a request to a member and waits for the response. Without a response, the outcome is unknown.
     *
     * @param topic selects the handler; letters and dashes
     * @param payload up to 8 MB
     * @param timeout maximum time to wait for the response
     * @throws LedgerException.Unavailable if the member did not respond
     */
    byte[] request(String member, String topic, byte[] payload, Duration timeout);

    /**
     * Like {@link #request}, but tells the handler the {@link #SENDER}. Once the ledger has a roster, no member can name
     * another one.
     */
    default byte[] requestAsSelf(String member, String topic, byte[] payload, Duration timeout) {
        return request(member, topic + "@" + self(), payload, timeout);
    }

    /**
     * Sets whether this member's engine can execute commands. If elected while it cannot, the member transfers
     * leadership to one that can.
     */
    void setLeaderEligible(boolean eligible);

    /**
     * Sets the newest record format that this member's engine reads, which is also the one it writes. While a live
     * member reads only older formats, as during an upgrade, this member does not append and transfers leadership to
     * it.
     */
    void setSupportedFormat(int format);

    /**
     * Transfers leadership away from this member, to avoid an election timeout when it stops. Returns once another
     * member leads, or after a few seconds.
     */
    void transferLeadership();

    /** Registers the handler for a topic. Each request is handled on its own thread. */
    void registerHandler(String topic, UnaryOperator<byte[]> handler);
}

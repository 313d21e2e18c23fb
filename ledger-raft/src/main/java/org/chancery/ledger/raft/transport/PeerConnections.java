package org.chancery.ledger.raft.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.chancery.ledger.raft.membership.RaftMembership;

/** Sends a voter's requests to its peers over persistent connections. Retries are left to the caller. */
public final class PeerConnections implements AutoCloseable {

    /** Upper bound on any request timeout. */
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(2);

    private final RaftClient client;
    private final Supplier<RaftMembership> membership;
    private final AtomicLong callIds = new AtomicLong();

    /** @param membership read for each request */
    public PeerConnections(Supplier<RaftMembership> membership, RaftProperties properties, Parameters tls) {
        this.membership = membership;
        RaftProperties clientProperties = new RaftProperties(properties);
        RaftClientConfigKeys.Rpc.setRequestTimeout(
                clientProperties, TimeDuration.valueOf(MAX_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        client = RaftClient.newBuilder()
                .setProperties(clientProperties)
                .setParameters(tls)
                .setRaftGroup(membership.get().group(membership.get().ledgerGroup(), false))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
    }

    /** Makes these peers reachable even if they are no longer in the node list. */
    public void addPeers(Collection<RaftPeer> peers) {
        client.getClientRpc().addRaftPeers(peers);
    }

    /** Queries a peer's state machine, whatever its role. */
    public ByteString request(RaftGroupId group, RaftPeerId peer, ByteString payload, Duration timeout)
            throws IOException {
        return request(group, peer, payload, timeout, RaftClientRequest.staleReadRequestType(0));
    }

    /** Queries a peer once it has applied everything committed so far; requires a majority. */
    public ByteString requestLinearizable(RaftGroupId group, RaftPeerId peer, ByteString payload, Duration timeout)
            throws IOException {
        return request(group, peer, payload, timeout, RaftClientRequest.readRequestType());
    }

    private ByteString request(
            RaftGroupId group, RaftPeerId peer, ByteString payload, Duration timeout, RaftClientRequest.Type type)
            throws IOException {
        RaftClientReply reply = send(RaftClientRequest.newBuilder()
                .setClientId(client.getId())
                .setServerId(peer)
                .setGroupId(group)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(payload))
                .setType(type)
                .setTimeoutMs(timeout.toMillis())
                .build());
        return reply.getMessage().getContent();
    }

    /** Requests a leadership transfer from the current leader. */
    public void transferLeadership(RaftGroupId group, RaftPeerId from, RaftPeerId to, Duration timeout)
            throws IOException {
        send(new TransferLeadershipRequest(
                client.getId(), from, group, callIds.incrementAndGet(), to, timeout.toMillis()));
    }

    private RaftClientReply send(RaftClientRequest request) throws IOException {
        RaftClientReply reply;
        client.getClientRpc().addRaftPeers(membership.get().peers()); // known peers are retained
        try {
            reply = client.getClientRpc().sendRequest(request);
        } catch (TimeoutIOException e) {
            throw e; // keep the connection, which other requests share
        } catch (IOException e) {
            client.getClientRpc().handleException(request.getServerId(), e, true);
            throw e;
        }
        if (reply == null || !reply.isSuccess()) {
            throw new IOException(
                    request.getServerId() + " rejected the request", reply == null ? null : reply.getException());
        }
        return reply;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

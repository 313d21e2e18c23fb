package org.chancery.ledger.raft;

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

/** Sends a voter's requests to its peers over persistent connections. Retries are left to the caller. */
final class MemberLines implements AutoCloseable {

    /** Upper bound on any request timeout. */
    private static final Duration MOST = Duration.ofMinutes(2);

    private final RaftClient client;
    private final Supplier<Membership> membership;
    private final AtomicLong calls = new AtomicLong();

    /** @param membership read for each request */
    MemberLines(Supplier<Membership> membership, RaftProperties properties, Parameters tls) {
        this.membership = membership;
        RaftProperties patient = new RaftProperties(properties);
        RaftClientConfigKeys.Rpc.setRequestTimeout(patient, TimeDuration.valueOf(MOST.toSeconds(), TimeUnit.SECONDS));
        client = RaftClient.newBuilder()
                .setProperties(patient)
                .setParameters(tls)
                .setRaftGroup(membership.get().group(membership.get().ledgerGroup(), false))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
    }

    /** Makes these peers reachable even if they are no longer in the node list. */
    void met(Collection<RaftPeer> peers) {
        client.getClientRpc().addRaftPeers(peers);
    }

    /** Queries a peer's state machine, whatever its role. */
    ByteString ask(RaftGroupId group, RaftPeerId peer, ByteString question, Duration patience) throws IOException {
        return ask(group, peer, question, patience, RaftClientRequest.staleReadRequestType(0));
    }

    /** Queries a peer once it has applied everything committed so far; requires a majority. */
    ByteString askCaughtUp(RaftGroupId group, RaftPeerId peer, ByteString question, Duration patience)
            throws IOException {
        return ask(group, peer, question, patience, RaftClientRequest.readRequestType());
    }

    private ByteString ask(
            RaftGroupId group, RaftPeerId peer, ByteString question, Duration patience, RaftClientRequest.Type type)
            throws IOException {
        RaftClientReply reply = send(RaftClientRequest.newBuilder()
                .setClientId(client.getId())
                .setServerId(peer)
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(question))
                .setType(type)
                .setTimeoutMs(patience.toMillis())
                .build());
        return reply.getMessage().getContent();
    }

    /** Requests a leadership transfer from the current leader. */
    void transfer(RaftGroupId group, RaftPeerId from, RaftPeerId to, Duration patience) throws IOException {
        send(new TransferLeadershipRequest(
                client.getId(), from, group, calls.incrementAndGet(), to, patience.toMillis()));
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

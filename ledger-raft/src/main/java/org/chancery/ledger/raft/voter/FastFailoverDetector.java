package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election immediately when the leader's process has exited. Election timeouts must be long because a silent
 * leader may just be busy, but a refused connection is conclusive. When a heartbeat is overdue, followers probe the
 * leader's port. If a majority is refused, the one with the longest log starts an election, as in a leadership transfer
 * (Ongaro 2014, 3.10).
 *
 * <p>A false positive costs only an election, since votes follow Raft's rules. A paused, partitioned or powered-off
 * leader refuses nothing and is detected by the normal timeouts.
 */
final class FastFailoverDetector implements AutoCloseable {

    /** The topic of requests between followers. */
    static final String TOPIC = "failover-candidate";

    private static final Logger LOG = LoggerFactory.getLogger(FastFailoverDetector.class);
    private static final long POLL_INTERVAL_MILLIS = 50;
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(250);

    /** Fraction of the minimum election timeout; heartbeats are sent at half of it. */
    private static final double OVERDUE_FRACTION = 0.6;

    /** A follower that sees its leader as down, with its last log entry. */
    private record Candidate(RaftPeerId id, TermIndex last) {
        static final Comparator<Candidate> PRECEDENCE = Comparator.comparing(Candidate::last, Comparator.reverseOrder())
                .thenComparing(candidate -> candidate.id().toString());
    }

    private final RaftVoter voter;
    private final ClusterMessaging messaging;
    private final PollingThread thread;

    FastFailoverDetector(RaftVoter voter, ClusterMessaging messaging) {
        this.voter = voter;
        this.messaging = messaging;
        messaging.registerHandler(TOPIC, this::handle);
        this.thread = new PollingThread(
                "fast-failover",
                POLL_INTERVAL_MILLIS,
                this::checkGroups,
                e -> LOG.debug("Fast failover failed; relying on election timeouts", e));
    }

    private void checkGroups() throws IOException {
        for (RaftServer.Division group : voter.groups().values()) {
            check(group);
        }
    }

    private void check(RaftServer.Division group) throws IOException {
        RaftPeerId leader = group.getInfo().getLeaderId();
        Optional<Candidate> self = localCandidate(group);
        if (self.isEmpty()) {
            return;
        }
        Collection<RaftPeer> voters = group.getRaftConf().getCurrentPeers();
        List<Candidate> candidates = voters.stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(leader))
                .flatMap(id -> (id.equals(group.getId()) ? self : requestCandidate(id, group)).stream())
                .sorted(Candidate.PRECEDENCE)
                .toList();
        if (candidates.size() > voters.size() / 2 && candidates.getFirst().equals(self.get())) {
            startElection(group, leader, self.get().last());
        }
    }

    /** Returns this member as a candidate if it is a follower whose leader is down. */
    private Optional<Candidate> localCandidate(RaftServer.Division group) {
        RaftPeerId leader = group.getInfo().getLeaderId();
        if (leader == null
                || !group.getInfo().isFollower()
                || !isOverdue(group)
                || !refusesConnection(voter.membership().address(leader.toString()))) {
            return Optional.empty();
        }
        return Optional.ofNullable(group.getRaftLog().getLastEntryTermIndex())
                .map(last -> new Candidate(group.getId(), last));
    }

    private static boolean isOverdue(RaftServer.Division group) {
        long elapsedMillis = group.getInfo()
                .getRoleInfoProto()
                .getFollowerInfo()
                .getLeaderInfo()
                .getLastRpcElapsedTimeMs();
        return elapsedMillis > OVERDUE_FRACTION * group.properties().minRpcTimeoutMs();
    }

    /** Returns whether a connection to the address is actively refused. */
    static boolean refusesConnection(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.getHostString(), address.getPort()), (int) PROBE_TIMEOUT.toMillis());
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    private Optional<Candidate> requestCandidate(RaftPeerId other, RaftServer.Division group) {
        try {
            byte[] id = group.getMemberId().getGroupId().toByteString().toByteArray();
            return Optional.of(ByteBuffer.wrap(messaging.request(other.toString(), TOPIC, id, PROBE_TIMEOUT)))
                    .filter(ByteBuffer::hasRemaining)
                    .map(last -> new Candidate(other, TermIndex.valueOf(last.getLong(), last.getLong())));
        } catch (LedgerException unreachable) {
            return Optional.empty();
        }
    }

    private byte[] handle(byte[] group) {
        return localCandidate(voter.division(RaftGroupId.valueOf(ByteString.copyFrom(group))))
                .map(candidate -> ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(candidate.last().getTerm())
                        .putLong(candidate.last().getIndex())
                        .array())
                .orElseGet(() -> new byte[0]);
    }

    /** Requests an election on behalf of the failed leader; Raft rejects it if a new term has started. */
    private static void startElection(RaftServer.Division group, RaftPeerId leader, TermIndex last) throws IOException {
        if (last.getTerm() != group.getInfo().getCurrentTerm()) {
            return;
        }
        LOG.info("{} is down; {} is starting an election", leader, group.getMemberId());
        group.getRaftServer()
                .startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRequestorId(leader.toByteString())
                                .setReplyId(group.getId().toByteString())
                                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                        group.getMemberId().getGroupId())))
                        .setLeaderLastEntry(last.toProto())
                        .build());
    }

    @Override
    public void close() {
        thread.close();
    }
}

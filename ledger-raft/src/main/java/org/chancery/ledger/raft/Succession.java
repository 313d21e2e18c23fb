package org.chancery.ledger.raft;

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
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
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
final class Succession implements AutoCloseable {

    /** The topic of requests between followers. */
    static final String TOPIC = "heir";

    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);
    private static final long PACE_MILLIS = 50;
    private static final Duration PATIENCE = Duration.ofMillis(250);

    /** Fraction of the minimum election timeout; heartbeats are sent at half of it. */
    private static final double OVERDUE = 0.6;

    /** A follower that sees its leader as down, with its last log entry. */
    private record Heir(RaftPeerId id, TermIndex last) {
        static final Comparator<Heir> PRECEDENCE = Comparator.comparing(Heir::last, Comparator.reverseOrder())
                .thenComparing(heir -> heir.id().toString());
    }

    private final Voter voter;
    private final Members members;
    private final Thread thread;
    private volatile boolean closed;

    Succession(Voter voter, Members members) {
        this.voter = voter;
        this.members = members;
        members.answer(TOPIC, this::answer);
        this.thread = Thread.ofPlatform().daemon().name("succession").start(this::run);
    }

    private void run() {
        while (!closed) {
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
                for (RaftServer.Division group : voter.groups().values()) {
                    look(group);
                }
            } catch (InterruptedException e) {
                return;
            } catch (IOException | RuntimeException e) {
                LOG.debug("Fast failover failed; relying on election timeouts", e);
            }
        }
    }

    private void look(RaftServer.Division group) throws IOException {
        RaftPeerId leader = group.getInfo().getLeaderId();
        Optional<Heir> self = self(group);
        if (self.isEmpty()) {
            return;
        }
        Collection<RaftPeer> voters = group.getRaftConf().getCurrentPeers();
        List<Heir> heirs = voters.stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(leader))
                .flatMap(id -> (id.equals(group.getId()) ? self : ask(id, group)).stream())
                .sorted(Heir.PRECEDENCE)
                .toList();
        if (heirs.size() > voters.size() / 2 && heirs.getFirst().equals(self.get())) {
            stand(group, leader, self.get().last());
        }
    }

    /** Returns this member as a candidate if it is a follower whose leader is down. */
    private Optional<Heir> self(RaftServer.Division group) {
        RaftPeerId leader = group.getInfo().getLeaderId();
        if (leader == null
                || !group.getInfo().isFollower()
                || !isOverdue(group)
                || !refuses(voter.membership().address(leader.toString()))) {
            return Optional.empty();
        }
        return Optional.ofNullable(group.getRaftLog().getLastEntryTermIndex())
                .map(last -> new Heir(group.getId(), last));
    }

    private static boolean isOverdue(RaftServer.Division group) {
        long silent = group.getInfo()
                .getRoleInfoProto()
                .getFollowerInfo()
                .getLeaderInfo()
                .getLastRpcElapsedTimeMs();
        return silent > OVERDUE * group.properties().minRpcTimeoutMs();
    }

    /** Returns whether a connection to the address is actively refused. */
    static boolean refuses(InetSocketAddress address) {
        try (Socket knock = new Socket()) {
            knock.connect(new InetSocketAddress(address.getHostString(), address.getPort()), (int) PATIENCE.toMillis());
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    private Optional<Heir> ask(RaftPeerId other, RaftServer.Division group) {
        try {
            byte[] id = group.getMemberId().getGroupId().toByteString().toByteArray();
            return Optional.of(ByteBuffer.wrap(members.ask(other.toString(), TOPIC, id, PATIENCE)))
                    .filter(ByteBuffer::hasRemaining)
                    .map(last -> new Heir(other, TermIndex.valueOf(last.getLong(), last.getLong())));
        } catch (LedgerException away) {
            return Optional.empty();
        }
    }

    private byte[] answer(byte[] group) {
        return self(voter.division(RaftGroupId.valueOf(ByteString.copyFrom(group))))
                .map(heir -> ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(heir.last().getTerm())
                        .putLong(heir.last().getIndex())
                        .array())
                .orElseGet(() -> new byte[0]);
    }

    /** Requests an election on behalf of the failed leader; Raft rejects it if a new term has started. */
    private static void stand(RaftServer.Division group, RaftPeerId leader, TermIndex last) throws IOException {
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
        closed = true;
        thread.interrupt();
    }
}

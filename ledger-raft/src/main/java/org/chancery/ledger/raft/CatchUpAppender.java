package org.chancery.ledger.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/**
 * Brings a follower up to date in two cases where Ratis 3.3.0 does not.
 *
 * <p><b>Its snapshot ends just where the leader's Raft log begins.</b> Ratis asks it to install a snapshot, hears that
 * it has it already, and asks again, without end and several thousand times a second: the follower never gets an entry
 * (RATIS-2500). It is no rare case here, since segments end, and are purged, where a term does, and that is where a
 * voter stops. What follows a snapshot may be sent without the entry before it, for a snapshot holds committed entries
 * only. To be removed with the next Ratis.
 *
 * <p><b>Its disk was lost.</b> Ratis takes it that a follower keeps for ever what it once acknowledged, and goes on
 * from there whatever the follower says, until another leader is elected. Here a leader believes a follower that lacks
 * what it had acknowledged: it is sent from where it says, and what it had acknowledged counts for no majority.
 *
 * <p>Besides it rests where Ratis does not: with no stream to a follower and nothing to send, that tries without a pause
 * until the next heartbeat, on a whole processor, just when a node has failed.
 */
final class CatchUpAppender extends GrpcLogAppender {

    private static final long REST_MILLIS = 10;

    /** Where the log ended when the last attempt found nothing to send. */
    private volatile long fruitlessAt = RaftLog.INVALID_LOG_INDEX;

    /** Hides the intermediate values of {@link #rewindTo} from the sending thread. */
    private final Object indexLock = new Object();

    private CatchUpAppender(RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
        super(leader, state, follower);
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat) throws RaftLogIOException {
        long end = getRaftLog().getNextIndex();
        AppendEntriesRequestProto request;
        synchronized (indexLock) {
            request = super.newAppendEntriesRequest(call, heartbeat);
        }
        fruitlessAt = request == null ? end : RaftLog.INVALID_LOG_INDEX;
        return request;
    }

    @Override
    public long getWaitTimeMs() {
        return Math.max(super.getWaitTimeMs(), fruitlessAt == getRaftLog().getNextIndex() ? REST_MILLIS : 0);
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        synchronized (indexLock) {
            return super.shouldInstallSnapshot(hasSnapshot) && !goesOnFromItsSnapshot();
        }
    }

    private boolean goesOnFromItsSnapshot() {
        long next = getFollower().getNextIndex();
        return next > 0
                && next == getRaftLog().getStartIndex()
                && next == getFollower().getSnapshotIndex() + 1
                && next == getFollower().getMatchIndex() + 1;
    }

    @Override
    protected long getNextIndexForInconsistency(long requestFirst, long replyNext) {
        if (replyNext <= getFollower().getMatchIndex() && !mayBeLate(requestFirst)) {
            rewindTo(replyNext);
        }
        return super.getNextIndexForInconsistency(requestFirst, replyNext);
    }

    /**
     * Lowers the follower's match and next index, and marks its snapshot index as unknown.
     *
     * <p>A rejection does not say where the follower's snapshot ends, and it may predate a completed copy. With a wrong
     * snapshot index the leader would send entries without their predecessor forever, and the follower would fail on
     * each request. With an unknown one it sends a snapshot notification, and the reply contains the real index.
     */
    private void rewindTo(long next) {
        synchronized (indexLock) {
            // The only way to lower the match index. It also resets the next index.
            getFollower().setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
            getFollower().updateMatchIndex(next - 1);
            getFollower().updateNextIndex(next);
        }
    }

    /**
     * A new node refuses heartbeats while it copies, and such an answer may arrive after the one that the copy is complete.
     * Believed, it would keep the node from its vote until the next entry, since a heartbeat acknowledges nothing. What a
     * node without a vote has counts for no majority, so nothing is risked.
     */
    private boolean mayBeLate(long requestFirst) {
        return requestFirst == RaftLog.INVALID_LOG_INDEX
                && getServer().getRaftConf().getPeer(getFollowerId()) == null;
    }

    /** gRPC with this appender; Ratis makes one by its class name. */
    public static final class Rpc implements RpcType {

        @Override
        public String name() {
            return Rpc.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new GrpcFactory(parameters) {
                @Override
                public LogAppender newLogAppender(
                        RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
                    return new CatchUpAppender(leader, state, follower);
                }
            };
        }
    }
}

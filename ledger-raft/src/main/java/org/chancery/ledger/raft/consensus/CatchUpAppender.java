package org.chancery.ledger.raft.consensus;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.chancery.ledger.raft.storage.DurableStateMachine;

/**
 * Brings a follower up to date in three cases where Ratis 3.3.0 does not.
 *
 * <p><b>The follower's snapshot ends exactly where the leader's Raft log starts.</b> Ratis requests a snapshot
 * installation, learns that it is already installed, and repeats this thousands of times a second without ever sending
 * an entry (RATIS-2500). This is common here, because segments end and are purged at term boundaries, which is also
 * where voters stop. A snapshot holds only committed entries, so the next entry can safely be sent without its
 * predecessor. Remove this workaround with the next Ratis release.
 *
 * <p><b>The follower lost its disk.</b> Until the next election, Ratis assumes that a follower still has everything it
 * acknowledged. This appender instead resends from the index the follower reports and stops counting its earlier
 * acknowledgements.
 *
 * <p><b>No entry follows a commit.</b> The follower would learn of the commit with the next heartbeat, and a user of its
 * node would wait that long to see their own change. With {@link #ANNOUNCE_COMMITS}, the heartbeat is sent at once.
 *
 * <p>It also backs off when idle. With no stream to a follower and nothing to send, Ratis spins on a full core until
 * the next heartbeat, just when a node has failed.
 */
public final class CatchUpAppender extends GrpcLogAppender {

    /** The Raft property that is true where followers serve users. */
    public static final String ANNOUNCE_COMMITS = "chancery.announce-commits";

    private static final long IDLE_BACKOFF_MILLIS = 10;

    private final boolean announcesCommits;
    private long announcedCommit = RaftLog.INVALID_LOG_INDEX;

    /** Whether the last entries were sent without their predecessor, relying on the follower's snapshot index. */
    private boolean sentWithoutPredecessor;

    /** The log's next index when the last attempt found nothing to send. */
    private volatile long idleAtIndex = RaftLog.INVALID_LOG_INDEX;

    /** Hides the intermediate values of {@link #rewindTo} from the sending thread. */
    private final Object indexLock = new Object();

    private CatchUpAppender(RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
        super(leader, state, follower);
        announcesCommits = leader.getRaftServer().getProperties().getBoolean(ANNOUNCE_COMMITS, false);
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
        return VoteReplyFilter.unwrap(getServer().getRaftServer().getServerRpc());
    }

    /** Ignores a term from which no later election could count on. */
    @Override
    public boolean onFollowerTerm(long term) {
        return DurableStateMachine.isPlausible(term) && super.onFollowerTerm(term);
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat) throws RaftLogIOException {
        long end = getRaftLog().getNextIndex();
        AppendEntriesRequestProto request;
        synchronized (indexLock) {
            request = super.newAppendEntriesRequest(call, heartbeat);
            if (request == null && hasCommitToAnnounce()) {
                request = super.newAppendEntriesRequest(call, true);
            }
            if (request != null) { // a follower accepts a commit index only up to the entries that it has
                announcedCommit =
                        Math.min(request.getLeaderCommit(), getFollower().getMatchIndex() + request.getEntriesCount());
                if (request.getEntriesCount() > 0) {
                    sentWithoutPredecessor = !request.hasPreviousLog();
                }
            }
        }
        idleAtIndex = request == null ? end : RaftLog.INVALID_LOG_INDEX;
        return request;
    }

    /** Waits while entries are in flight, because a heartbeat could overtake them and be rejected. */
    private boolean hasCommitToAnnounce() {
        long match = getFollower().getMatchIndex();
        return announcesCommits
                && match + 1 == getFollower().getNextIndex()
                && Math.min(getRaftLog().getLastCommittedIndex(), match) > announcedCommit;
    }

    @Override
    public long getWaitTimeMs() {
        return Math.max(super.getWaitTimeMs(), idleAtIndex == getRaftLog().getNextIndex() ? IDLE_BACKOFF_MILLIS : 0);
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        synchronized (indexLock) {
            if (sentWithoutPredecessor && followerSnapshotEndsAtLogStart()) {
                // The attempt failed, as it always will if the follower has taken another snapshot. Ask it again.
                sentWithoutPredecessor = false;
                rewindTo(getFollower().getNextIndex());
            }
            return super.shouldInstallSnapshot(hasSnapshot) && !followerSnapshotEndsAtLogStart();
        }
    }

    private boolean followerSnapshotEndsAtLogStart() {
        long next = getFollower().getNextIndex();
        return next > 0
                && next == getRaftLog().getStartIndex()
                && next == getFollower().getSnapshotIndex() + 1
                && next == getFollower().getMatchIndex() + 1;
    }

    @Override
    public long getNextIndexForInconsistency(long requestFirst, long replyNext) {
        if (replyNext <= getFollower().getMatchIndex() && !mayBeStaleRejection(requestFirst)) {
            rewindTo(replyNext);
        } else if (requestFirst != RaftLog.INVALID_LOG_INDEX && replyNext > requestFirst) {
            // The follower already has these entries, as happens after a rewind for a stale rejection. It never
            // acknowledges them again, so an idle leader would not hand over to it. The limit keeps this safe: it
            // cannot cause a commit.
            getFollower().updateMatchIndex(Math.min(replyNext - 1, getRaftLog().getLastCommittedIndex()));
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
     * Returns whether a rejection may be stale. A new node rejects heartbeats while copying, and such a reply can
     * arrive after the copy completed. Acting on it would delay the node's promotion until the next entry, since
     * heartbeats acknowledge nothing. Ignoring it is safe, because a non-voting node does not count towards a majority.
     */
    private boolean mayBeStaleRejection(long requestFirst) {
        return requestFirst == RaftLog.INVALID_LOG_INDEX
                && getServer().getRaftConf().getPeer(getFollowerId()) == null;
    }

    /** The gRPC transport with this appender and the {@link VoteReplyFilter}; Ratis instantiates it by class name. */
    public static final class Rpc implements RpcType {

        @Override
        public String name() {
            return Rpc.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new GrpcFactory(parameters) {
                @Override
                public GrpcServices newRaftServerRpc(RaftServer server) {
                    return VoteReplyFilter.wrap(super.newRaftServerRpc(server));
                }

                @Override
                public LogAppender newLogAppender(
                        RaftServer.Division leader, LeaderState state, FollowerInfo follower) {
                    return new CatchUpAppender(leader, state, follower);
                }
            };
        }
    }
}

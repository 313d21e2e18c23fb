package org.chancery.ledger.raft.consensus;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.LedgerException;

/** Checks whether a member is currently the leader and has a responsive majority. */
public final class LeaderQuorumCheck {

    /** Time to wait for a quorum before rejecting a write. */
    private static final Duration QUORUM_TIMEOUT = Duration.ofMillis(1_500);

    private static final long POLL_INTERVAL_MILLIS = 10;

    private final RaftServer.Division group;
    private final DivisionInfo member;
    private final Predicate<String> running;

    /** @param running false for a peer known to be stopped, even if it responded recently */
    public LeaderQuorumCheck(RaftServer.Division group, Predicate<String> running) {
        this.group = group;
        this.member = group.getInfo();
        this.running = running;
    }

    /** Returns the term if this member leads, has applied all earlier terms and has a responsive majority. */
    public Optional<Long> writableTerm() {
        long term = member.getCurrentTerm();
        boolean writable = member.isLeader() && member.isLeaderReady() && responsiveVoters() >= majority();
        return writable && member.getCurrentTerm() == term ? Optional.of(term) : Optional.empty();
    }

    /** @throws LedgerException.NoQuorum if the member does not become writable shortly */
    public long awaitWritable() {
        long deadline = System.nanoTime() + QUORUM_TIMEOUT.toNanos();
        while (true) {
            Optional<Long> term = writableTerm();
            if (term.isPresent()) {
                return term.get();
            }
            if (System.nanoTime() >= deadline) {
                throw new LedgerException.NoQuorum(describeFailure());
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LedgerException.NoQuorum("interrupted while waiting for one");
            }
        }
    }

    /** Counts this member and the voting followers that responded recently. Only a leader knows its followers. */
    private int responsiveVoters() {
        int responsive = 1;
        for (ServerRpcProto follower : member.getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            boolean votes = group.getRaftConf()
                            .getPeer(RaftPeerId.valueOf(follower.getId().getId()))
                    != null;
            if (votes
                    && follower.getLastRpcElapsedTimeMs() <= RaftSettings.RESPONSIVE_WITHIN.toMillis()
                    && running.test(follower.getId().getId().toStringUtf8())) {
                responsive++;
            }
        }
        return responsive;
    }

    private int majority() {
        return voterCount() / 2 + 1;
    }

    private int voterCount() {
        return group.getRaftConf().getCurrentPeers().size();
    }

    private String describeFailure() {
        return member.isLeader()
                ? responsiveVoters() + " of " + voterCount() + " voters respond, " + majority() + " are needed"
                : "this voter does not lead the group";
    }
}

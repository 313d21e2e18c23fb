package org.chancery.ledger.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves leadership to the right cluster node, since Raft elects by log freshness alone. The main ledger's leader also
 * takes over the subject key group and the side ledgers, because an application writes to all of them. A standby, or a
 * node whose engine is still starting, transfers leadership to a ready engine node if there is one. Once the ledger and
 * key groups both have a leader, bootstrap is complete, and from then on an empty directory means lost data. Shards
 * have their own leaders; see {@link ShardLead}.
 */
final class LeaderChoice implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderChoice.class);
    private static final long PACE_MILLIS = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** Polls between a standby's transfer attempts, each of which blocks writes. */
    private static final int STANDBY_TURNS = 25;

    private final Voter voter;
    private final Sides sides;
    private final Questions questions;
    private final NodeList nodes;
    private final VoterFolder folder;
    private final Thread thread;
    /** Transfer threads by group; accessed only by the polling thread. */
    private final Map<String, Thread> taking = new HashMap<>();

    private boolean founded;
    private int turnsAsStandby;
    private volatile boolean closed;

    LeaderChoice(Voter voter, Sides sides, NodeList nodes, Questions questions, VoterFolder folder) {
        this.sides = sides;
        this.nodes = nodes;
        this.folder = folder;
        this.voter = voter;
        this.questions = questions;
        this.thread = Thread.ofPlatform().daemon().name("leader-choice").start(this::run);
    }

    private void run() {
        while (!closed) {
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
                turn();
            } catch (InterruptedException e) {
                return;
            } catch (IOException | RuntimeException e) {
                LOG.debug("Leadership has not moved yet", e);
            }
        }
    }

    private void turn() throws IOException {
        nodes.voting(voter.voting());
        DivisionInfo ledger = voter.ledger().getInfo();
        if (!founded
                && ledger.getLeaderId() != null
                && voter.persons().getInfo().getLeaderId() != null) {
            folder.founded();
            founded = true;
        }
        if (!ledger.isLeader() || !ledger.isLeaderReady()) {
            return;
        }
        if (!questions.isReady() && isGivenToReady(any -> true)) {
            return;
        }
        if (questions.isStandby(voter.id())
                && ++turnsAsStandby % STANDBY_TURNS == 0
                && isGivenToReady(other -> !questions.isStandby(other) && !questions.isNewer(other))) {
            return;
        }
        voter.groups().forEach(this::take);
    }

    /** Uses one thread per group, since an unresponsive leader can block a request for minutes. */
    private void take(String name, RaftServer.Division group) {
        RaftPeerId self = RaftPeerId.valueOf(voter.id());
        RaftPeerId leader = group.getInfo().getLeaderId();
        Thread before = taking.get(name);
        if (leader != null && !leader.equals(self) && !sides.isShard(group) && (before == null || !before.isAlive())) {
            taking.put(name, Thread.ofPlatform().daemon().name("take-lead").start(() -> take(group, leader, self)));
        }
    }

    private void take(RaftServer.Division group, RaftPeerId leader, RaftPeerId self) {
        try {
            voter.lines().transfer(group.getMemberId().getGroupId(), leader, self, PATIENCE);
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} still leads {}", leader, group.getMemberId(), e);
        }
    }

    private boolean isGivenToReady(Predicate<String> wanted) throws IOException {
        for (RaftPeer other : questions.oldestFirst()) {
            String id = other.getId().toString();
            if (wanted.test(id) && nodes.votes(id) && questions.isReady(id)) {
                questions.giveTo(other);
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}

package org.chancery.ledger.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads shard leaders across a cluster. Each shard has its own node preference order, and its leader transfers
 * leadership to the first node with a ready engine. If none is ready, it stays leader unless it has been removed or is
 * log-only. Raft priorities are unsuitable because they ignore engine readiness.
 */
final class ShardLead implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShardLead.class);
    private static final long PACE_MILLIS = 500;
    private static final Duration HAND_OVER = Duration.ofSeconds(2);

    /** Consecutive polls in which a node must be ready before a healthy leader yields to it. */
    private static final int STEADY = 4;

    /** Extra polls to wait after a failed transfer, since each attempt blocks writes. */
    private static final int AFTER_FAILURE = 20;

    private final LedgerMember member;
    private final ShardMembers members;
    private final int rank;
    private final PeerHeads others;
    private final Thread thread;
    private Optional<String> best = Optional.empty();
    private int turns;
    private volatile boolean closed;

    /** @param rank the shard's ordinal, starting at 1 */
    ShardLead(LedgerMember member, ShardMembers members, int rank) {
        this.member = member;
        this.members = members;
        this.rank = rank;
        this.others = new PeerHeads(member.voter(), member.group());
        this.thread = Thread.ofPlatform().daemon().name("shard-lead").start(this::run);
    }

    /**
     * Orders the nodes by a shard's preference. The first shard starts with the second node, since the first usually
     * leads the main ledger. Shards with the same first choice differ in their second, so failover spreads the load
     * evenly.
     */
    static List<String> order(List<String> nodes, int rank) {
        List<String> order = new ArrayList<>(nodes);
        Collections.rotate(order, -rank);
        Collections.rotate(order.subList(1, order.size()), -(rank / nodes.size()));
        return order;
    }

    /** Returns the other nodes' tree heads in this shard. */
    PeerHeads others() {
        return others;
    }

    private void run() {
        while (!closed) {
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
                turn();
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.debug("Shard leadership has not moved yet", e);
            }
        }
    }

    private void turn() {
        if (!leads()) {
            turns = 0;
        } else if (!preferred().contains(members.self())) {
            handOver();
            giveToFirst(node -> true);
        } else if (!members.isReady()) {
            handOver();
            leaveToDatabase();
        } else {
            makeWay();
        }
    }

    private void makeWay() {
        Optional<String> now = preferred().stream()
                .takeWhile(node -> !node.equals(members.self()))
                .filter(node -> others.answers(node) && members.isReady(node))
                .findFirst();
        turns = now.isPresent() && now.equals(best) ? turns + 1 : Math.min(turns + 1, 0);
        best = now;
        if (turns >= STEADY) {
            turns = -AFTER_FAILURE; // reset as soon as another node leads
            giveTo(now.orElseThrow());
        }
    }

    /** A new shard's engines become ready only after its first record, which a log-only leader would never write. */
    private void leaveToDatabase() {
        if (members.roster().isLogOnly(members.self())) {
            giveToFirst(node -> others.answers(node) && !members.roster().isLogOnly(node));
        }
    }

    /** See {@link org.chancery.ledger.Members#handOver}. */
    void handOver() {
        giveToFirst(members::isReady);
    }

    private void giveToFirst(Predicate<String> fit) {
        for (String node : preferred()) {
            if (leads() && !node.equals(members.self()) && fit.test(node)) {
                giveTo(node);
            }
        }
    }

    private void giveTo(String node) {
        try {
            member.voter()
                    .lines()
                    .transfer(member.group(), RaftPeerId.valueOf(members.self()), RaftPeerId.valueOf(node), HAND_OVER);
        } catch (IOException e) {
            LOG.info("Could not transfer shard leadership to {}: {}", node, e.toString());
        }
    }

    private boolean leads() {
        return member.division().getInfo().isLeaderReady();
    }

    /** Returns the listed nodes that vote in this shard: engines first, then standbys. */
    private List<String> preferred() {
        List<String> nodes = member.voter().membership().peers().stream()
                .map(peer -> peer.getId().toString())
                .toList();
        Map<Boolean, List<String>> standbys = nodes.stream().collect(Collectors.partitioningBy(members::isStandby));
        return Stream.of(standbys.get(false), standbys.get(true))
                .filter(ofRole -> !ofRole.isEmpty())
                .flatMap(ofRole -> order(ofRole, rank).stream())
                .filter(node -> member.division().getRaftConf().getPeer(RaftPeerId.valueOf(node)) != null)
                .toList();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        others.close();
    }
}

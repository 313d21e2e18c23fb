package org.chancery.ledger.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the configuration of each Raft group that this node leads with the node list. It changes one node at a
 * time, so old and new majorities always overlap. It compares actual with desired state and persists nothing, so any
 * later leader can continue.
 *
 * <p>A new node votes once it has caught up; until then the change is retried while the group keeps running. A replaced
 * node leaves when its successor votes. A departing leader first transfers leadership.
 *
 * <p>Shards hold cases, so a departing node does not stay in them while its successor copies them. It leaves as soon as
 * the successor votes on the main ledger, and leaves the shards first.
 */
final class Reshaping implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reshaping.class);
    private static final long PACE_MILLIS = 500;
    private static final String MAIN = "reshaping";

    /** Maximum time the main groups wait for the shards to remove a node. */
    private static final Duration SHARDS_FIRST = Duration.ofSeconds(15);

    private final Voter voter;
    private final Sides sides;
    private final NodeList nodes;
    private final Questions questions;
    /** One thread per side ledger, so that a long copy does not delay a node's removal from other groups. */
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    /** Start of the wait for the shards, by departing node. */
    private final Map<String, Long> leaving = new ConcurrentHashMap<>();

    private volatile boolean closed;
    /** The last logged failure, by group. */
    private final Map<String, String> told = new ConcurrentHashMap<>();

    Reshaping(Voter voter, Sides sides, NodeList nodes, Questions questions) {
        this.sides = sides;
        this.voter = voter;
        this.nodes = nodes;
        this.questions = questions;
        begin(MAIN);
    }

    private void begin(String lane) {
        threads.computeIfAbsent(
                lane, first -> Thread.ofPlatform().daemon().name(lane).start(() -> run(lane)));
    }

    private void run(String lane) {
        while (!closed) {
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
                for (Map.Entry<String, RaftServer.Division> group :
                        voter.groups().entrySet()) {
                    String its = isSide(group.getValue()) ? MAIN + " " + group.getKey() : MAIN;
                    begin(its);
                    if (its.equals(lane)) {
                        attempt(group.getKey(), group.getValue());
                    }
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                tell("groups", e.toString());
            }
        }
    }

    private boolean isSide(RaftServer.Division group) {
        return voter.membership().isSide(group.getMemberId().getGroupId());
    }

    /** Reconciles one group. A failure, such as a new node that does not start, does not affect other groups. */
    private void attempt(String name, RaftServer.Division group) throws InterruptedException {
        try {
            step(group);
        } catch (IOException | RuntimeException e) {
            tell(name, e.getMessage());
        }
    }

    /** Logs a failure unless it repeats the previous one. */
    private void tell(String group, String why) {
        if (!closed && !String.valueOf(why).equals(told.put(group, String.valueOf(why)))) {
            LOG.info("The voters of the {} do not match the node list yet; retrying: {}", group, why);
        }
    }

    private void step(RaftServer.Division group) throws IOException, InterruptedException {
        boolean underWay = !group.getRaftConf().getPreviousPeers().isEmpty();
        if (!group.getInfo().isLeader() || !group.getInfo().isLeaderReady() || underWay) {
            return;
        }
        ClusterFile list = nodes.now();
        List<RaftPeer> now = List.copyOf(group.getRaftConf().getCurrentPeers());
        Set<String> voting = voting(group);
        boolean shard = sides.isShard(group);
        Set<String> come = shard ? voting(voter.ledger()) : voting;
        for (RaftPeer peer : now) {
            String id = peer.getId().toString();
            if (list.place(id).isPresent() || awaitsSuccessor(list, id, come)) {
                continue;
            }
            if (id.equals(voter.id())) {
                giveAway(group, voting);
            } else if (isSide(group) || !awaitsShards(peer.getId())) {
                set(group, now.stream().filter(other -> other != peer).toList());
            }
            return;
        }
        for (RaftPeer peer : nodes.membership().peers()) {
            String id = peer.getId().toString();
            if (!voting.contains(id) && (!shard || come.contains(id))) {
                requireThere(group, id);
                List<RaftPeer> more = new ArrayList<>(now);
                more.add(peer);
                set(group, more);
                return;
            }
        }
    }

    private static Set<String> voting(RaftServer.Division group) {
        return group.getRaftConf().getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether to wait for the shards. A node that has left the main groups cannot connect, but a shard may need
     * its vote to commit the removal. The timeout bounds a node that will not give up shard leadership.
     */
    private boolean awaitsShards(RaftPeerId node) {
        long since = leaving.computeIfAbsent(node.toString(), first -> System.nanoTime());
        return System.nanoTime() - since < SHARDS_FIRST.toNanos()
                && sides.shards().stream()
                        .anyMatch(shard -> shard.division().getRaftConf().getPeer(node) != null);
    }

    /**
     * A new node discovers side ledgers only once it runs. Adding it earlier would block Raft, and other groups too.
     */
    private void requireThere(RaftServer.Division group, String node) throws IOException {
        if (isSide(group) && !questions.takesPart(node, group.getMemberId().getGroupId())) {
            throw new IOException(node + " has not joined the group yet");
        }
    }

    private static boolean awaitsSuccessor(ClusterFile list, String id, Set<String> voting) {
        return list.gone().stream()
                .filter(one -> one.id().equals(id))
                .flatMap(one -> one.successor().stream())
                .anyMatch(next -> list.place(next).isPresent() && !voting.contains(next));
    }

    private void set(RaftServer.Division group, List<RaftPeer> peers) throws IOException, InterruptedException {
        voter.configure(group.getMemberId().getGroupId(), peers);
        LOG.info("The voters are now {}", peers.stream().map(RaftPeer::getId).toList());
    }

    /** Transfers main ledger leadership, preferably to a ready node. The other groups follow automatically. */
    private void giveAway(RaftServer.Division group, Set<String> voting) throws IOException {
        if (!group.getMemberId().getGroupId().equals(voter.membership().ledgerGroup())) {
            return;
        }
        questions.handOver();
        for (RaftPeer other : voter.membership().others(voter.id())) {
            if (voter.ledger().getInfo().isLeader()
                    && voting.contains(other.getId().toString())) {
                questions.giveTo(other);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        threads.values().forEach(Thread::interrupt);
    }
}

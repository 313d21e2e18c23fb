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
 * Brings all Raft groups to what the list of nodes says, on whoever leads them: one node at a time, so that at every moment
 * a majority of the old voters is one of the new ones. It looks at what is and what should be, and remembers nothing:
 * whoever leads after it goes on.
 *
 * <p>A new node votes once it has what the others have. Until then it is asked again and again, and the group goes on. Of
 * two nodes that change places the old one goes when the new one votes. A leader that is to go gives the lead away first.
 *
 * <p>A shard holds cases, so a node that is to go does not vote there for as long as its successor copies: it goes once
 * that votes on the main ledger, and from the shards first.
 */
final class Reshaping implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reshaping.class);
    private static final long PACE_MILLIS = 500;
    private static final String MAIN = "reshaping";

    /** How long the main groups wait for shards to let a node go. */
    private static final Duration SHARDS_FIRST = Duration.ofSeconds(15);

    private final Voter voter;
    private final Sides sides;
    private final NodeList nodes;
    private final Questions questions;
    /** A side ledger may be copied for minutes, and a node that is replaced must go from the others at once. */
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    /** Since when shards are waited for, by the node that is to go. */
    private final Map<String, Long> leaving = new ConcurrentHashMap<>();

    private volatile boolean closed;
    /** Why it did not come to that, by group. */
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

    /** Each group by itself: what keeps one from changing, such as a new node that does not start, keeps no other one. */
    private void attempt(String name, RaftServer.Division group) throws InterruptedException {
        try {
            step(group);
        } catch (IOException | RuntimeException e) {
            tell(name, e.getMessage());
        }
    }

    /** Once, for as long as it is the same. */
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
     * Once it has left the main groups nobody lets it in, and a shard may need its vote to agree that it goes. One that
     * clings to a shard's lead gains no more than this wait.
     */
    private boolean awaitsShards(RaftPeerId node) {
        long since = leaving.computeIfAbsent(node.toString(), first -> System.nanoTime());
        return System.nanoTime() - since < SHARDS_FIRST.toNanos()
                && sides.shards().stream()
                        .anyMatch(shard -> shard.division().getRaftConf().getPeer(node) != null);
    }

    /** A new node reads of side ledgers once it runs. Raft would wait for it, and other groups with it. */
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

    /** To one whose engine can act, if there is one. The leads of the other groups move by themselves. */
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

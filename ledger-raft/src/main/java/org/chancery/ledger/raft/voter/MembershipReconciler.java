package org.chancery.ledger.raft.voter;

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
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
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
final class MembershipReconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);
    private static final long POLL_INTERVAL_MILLIS = 500;
    private static final String MAIN_WORKER = "membership-reconciler";

    /** Maximum time the main groups wait for the shards to remove a node. */
    private static final Duration SHARD_REMOVAL_TIMEOUT = Duration.ofSeconds(15);

    private final RaftVoter voter;
    private final SideLedgerRegistry sideLedgers;
    private final ClusterNodeRegistry nodes;
    private final PeerRpc rpc;
    /** One thread per side ledger, so that a long copy does not delay a node's removal from other groups. */
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    /** Start of the wait for the shards, by departing node. */
    private final Map<String, Long> leavingSince = new ConcurrentHashMap<>();

    private volatile boolean closed;
    /** The last logged failure, by group. */
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();

    MembershipReconciler(RaftVoter voter, SideLedgerRegistry sideLedgers, ClusterNodeRegistry nodes, PeerRpc rpc) {
        this.sideLedgers = sideLedgers;
        this.voter = voter;
        this.nodes = nodes;
        this.rpc = rpc;
        startWorker(MAIN_WORKER);
    }

    private void startWorker(String worker) {
        threads.computeIfAbsent(
                worker, first -> Thread.ofPlatform().daemon().name(worker).start(() -> run(worker)));
    }

    private void run(String worker) {
        while (!closed) {
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
                for (Map.Entry<String, RaftServer.Division> group :
                        voter.groups().entrySet()) {
                    String owner = isSide(group.getValue()) ? MAIN_WORKER + " " + group.getKey() : MAIN_WORKER;
                    startWorker(owner);
                    if (owner.equals(worker)) {
                        tryReconcile(group.getKey(), group.getValue());
                    }
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                logOnce("groups", e.toString());
            }
        }
    }

    private boolean isSide(RaftServer.Division group) {
        return voter.membership().isSide(group.getMemberId().getGroupId());
    }

    /** Reconciles one group. A failure, such as a new node that does not start, does not affect other groups. */
    private void tryReconcile(String name, RaftServer.Division group) throws InterruptedException {
        try {
            reconcile(group);
        } catch (IOException | RuntimeException e) {
            logOnce(name, e.getMessage());
        }
    }

    /** Logs a failure unless it repeats the previous one. */
    private void logOnce(String group, String reason) {
        if (!closed && !String.valueOf(reason).equals(lastFailures.put(group, String.valueOf(reason)))) {
            LOG.info("The voters of the {} do not match the node list yet; retrying: {}", group, reason);
        }
    }

    private void reconcile(RaftServer.Division group) throws IOException, InterruptedException {
        boolean changeInProgress = !group.getRaftConf().getPreviousPeers().isEmpty();
        if (!group.getInfo().isLeader() || !group.getInfo().isLeaderReady() || changeInProgress) {
            return;
        }
        ClusterFile list = nodes.current();
        List<RaftPeer> now = List.copyOf(group.getRaftConf().getCurrentPeers());
        Set<String> voters = votersOf(group);
        boolean shard = sideLedgers.isShard(group);
        Set<String> promoted = shard ? votersOf(voter.ledger()) : voters;
        for (RaftPeer peer : now) {
            String id = peer.getId().toString();
            if (list.findNode(id).isPresent() || awaitsSuccessor(list, id, promoted)) {
                continue;
            }
            if (id.equals(voter.id())) {
                transferLeadership(group, voters);
            } else if (isSide(group) || !awaitsShards(peer.getId())) {
                setVoters(group, now.stream().filter(other -> other != peer).toList());
            }
            return;
        }
        for (RaftPeer peer : nodes.membership().peers()) {
            String id = peer.getId().toString();
            if (!voters.contains(id) && (!shard || promoted.contains(id))) {
                requireJoined(group, id);
                List<RaftPeer> more = new ArrayList<>(now);
                more.add(peer);
                setVoters(group, more);
                return;
            }
        }
    }

    private static Set<String> votersOf(RaftServer.Division group) {
        return group.getRaftConf().getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether to wait for the shards. A node that has left the main groups cannot connect, but a shard may need
     * its vote to commit the removal. The timeout bounds a node that will not give up shard leadership.
     */
    private boolean awaitsShards(RaftPeerId node) {
        long since = leavingSince.computeIfAbsent(node.toString(), first -> System.nanoTime());
        return System.nanoTime() - since < SHARD_REMOVAL_TIMEOUT.toNanos()
                && sideLedgers.shards().stream()
                        .anyMatch(shard -> shard.division().getRaftConf().getPeer(node) != null);
    }

    /**
     * A new node discovers side ledgers only once it runs. Adding it earlier would block Raft, and other groups too.
     */
    private void requireJoined(RaftServer.Division group, String node) throws IOException {
        if (isSide(group) && !rpc.hasJoined(node, group.getMemberId().getGroupId())) {
            throw new IOException(node + " has not joined the group yet");
        }
    }

    private static boolean awaitsSuccessor(ClusterFile list, String id, Set<String> voters) {
        return list.removed().stream()
                .filter(one -> one.id().equals(id))
                .flatMap(one -> one.successor().stream())
                .anyMatch(next -> list.findNode(next).isPresent() && !voters.contains(next));
    }

    private void setVoters(RaftServer.Division group, List<RaftPeer> peers) throws IOException, InterruptedException {
        voter.setVoters(group.getMemberId().getGroupId(), peers);
        LOG.info("The voters are now {}", peers.stream().map(RaftPeer::getId).toList());
    }

    /** Transfers main ledger leadership, preferably to a ready node. The other groups follow automatically. */
    private void transferLeadership(RaftServer.Division group, Set<String> voters) throws IOException {
        if (!group.getMemberId().getGroupId().equals(voter.membership().ledgerGroup())) {
            return;
        }
        rpc.transferLeadership();
        for (RaftPeer other : voter.membership().others(voter.id())) {
            if (voter.ledger().getInfo().isLeader()
                    && voters.contains(other.getId().toString())) {
                rpc.transferTo(other);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        threads.values().forEach(Thread::interrupt);
    }
}

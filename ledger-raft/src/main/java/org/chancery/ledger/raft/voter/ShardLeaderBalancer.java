package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads shard leaders across a cluster. Each shard has its own node preference order, and its leader transfers
 * leadership to the first node with a ready engine. If none is ready, it stays leader unless it has been removed or is
 * log-only. Raft priorities are unsuitable because they ignore engine readiness.
 */
final class ShardLeaderBalancer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShardLeaderBalancer.class);
    private static final long POLL_INTERVAL_MILLIS = 500;
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(2);

    /** Consecutive polls in which a node must be ready before a healthy leader yields to it. */
    private static final int STABLE_POLLS = 4;

    /** Extra polls to wait after a failed transfer, since each attempt blocks writes. */
    private static final int BACKOFF_POLLS = 20;

    private final LedgerReplica replica;
    private final ShardScopedMessaging messaging;
    private final int rank;
    private final PeerHeadPoller peerHeads;
    private final PollingThread thread;
    private Optional<String> best = Optional.empty();
    private int stablePolls;

    /** @param rank the shard's ordinal, starting at 1 */
    ShardLeaderBalancer(LedgerReplica replica, ShardScopedMessaging messaging, int rank) {
        this.replica = replica;
        this.messaging = messaging;
        this.rank = rank;
        this.peerHeads = new PeerHeadPoller(replica.voter(), replica.group(), Optional.empty());
        this.thread = new PollingThread(
                "shard-balancer",
                POLL_INTERVAL_MILLIS,
                this::rebalance,
                e -> LOG.debug("Shard leadership has not moved yet", e));
    }

    /**
     * Orders the nodes by a shard's preference. The first shard starts with the second node, since the first usually
     * leads the main ledger. Shards with the same first choice differ in their second, so failover spreads the load
     * evenly.
     */
    static List<String> preferenceOrder(List<String> nodes, int rank) {
        List<String> order = new ArrayList<>(nodes);
        Collections.rotate(order, -rank);
        Collections.rotate(order.subList(1, order.size()), -(rank / nodes.size()));
        return order;
    }

    /** Returns the other nodes' tree heads in this shard. */
    PeerHeadPoller peerHeads() {
        return peerHeads;
    }

    private void rebalance() {
        if (!isLeader()) {
            stablePolls = 0;
        } else if (!preferredNodes().contains(messaging.self())) {
            transferLeadership();
            transferToFirst(node -> true);
        } else if (!messaging.isReady()) {
            transferLeadership();
            yieldIfLogOnly();
        } else {
            yieldToPreferred();
        }
    }

    private void yieldToPreferred() {
        Optional<String> now = preferredNodes().stream()
                .takeWhile(node -> !node.equals(messaging.self()))
                .filter(node -> peerHeads.isResponsive(node) && messaging.isReady(node))
                .findFirst();
        stablePolls = now.isPresent() && now.equals(best) ? stablePolls + 1 : Math.min(stablePolls + 1, 0);
        best = now;
        if (stablePolls >= STABLE_POLLS) {
            stablePolls = -BACKOFF_POLLS; // reset as soon as another node leads
            transferTo(now.orElseThrow());
        }
    }

    /** A new shard's engines become ready only after its first record, which a log-only leader would never write. */
    private void yieldIfLogOnly() {
        if (messaging.membership().isLogOnly(messaging.self())) {
            transferToFirst(node ->
                    peerHeads.isResponsive(node) && !messaging.membership().isLogOnly(node));
        }
    }

    /** See {@link org.chancery.ledger.ClusterMessaging#transferLeadership}. */
    void transferLeadership() {
        transferToFirst(messaging::isReady);
    }

    private void transferToFirst(Predicate<String> eligible) {
        for (String node : preferredNodes()) {
            if (isLeader() && !node.equals(messaging.self()) && eligible.test(node)) {
                transferTo(node);
            }
        }
    }

    private void transferTo(String node) {
        try {
            replica.voter()
                    .connections()
                    .transferLeadership(
                            replica.group(),
                            RaftPeerId.valueOf(messaging.self()),
                            RaftPeerId.valueOf(node),
                            TRANSFER_TIMEOUT);
        } catch (IOException e) {
            LOG.info("Could not transfer shard leadership to {}: {}", node, e.toString());
        }
    }

    private boolean isLeader() {
        return replica.division().getInfo().isLeaderReady();
    }

    /** Returns the listed nodes that vote in this shard: engines first, then standbys. */
    private List<String> preferredNodes() {
        List<String> nodes = replica.voter().membership().peers().stream()
                .map(peer -> peer.getId().toString())
                .toList();
        Map<Boolean, List<String>> standbys = nodes.stream().collect(Collectors.partitioningBy(messaging::isStandby));
        return Stream.of(standbys.get(false), standbys.get(true))
                .filter(ofRole -> !ofRole.isEmpty())
                .flatMap(ofRole -> preferenceOrder(ofRole, rank).stream())
                .filter(node -> replica.division().getRaftConf().getPeer(RaftPeerId.valueOf(node)) != null)
                .toList();
    }

    @Override
    public void close() {
        thread.close();
        peerHeads.close();
    }
}

package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.transport.LeafTransfer;

/** Polls the tree head of each remote voter once a second, on one thread per peer. */
public final class PeerHeadPoller implements AutoCloseable {

    private static final long POLL_INTERVAL_MILLIS = 1_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    /** Time without a response after which a peer counts as unreachable. */
    private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(4);

    private final Map<String, PeerState> states = new ConcurrentHashMap<>();
    private final Map<String, Thread> threads = new HashMap<>();
    private final RaftVoter voter;
    private final RaftGroupId group;
    private final Optional<ForkDetector> forks;
    private volatile boolean closed;

    private record PeerState(TreeHead head, int format, long receivedAt) {}

    /** @param group the Raft group of the ledger to poll */
    PeerHeadPoller(RaftVoter voter, RaftGroupId group, Optional<ForkDetector> forks) {
        this.forks = forks;
        this.group = group;
        this.voter = voter;
        startPollers();
    }

    /** Starts any missing pollers, since nodes can join at runtime. */
    private synchronized void startPollers() {
        for (RaftPeer peer : voter.membership().others(voter.id())) {
            if (!closed) {
                threads.computeIfAbsent(
                        peer.getId().toString(),
                        id -> Thread.ofPlatform()
                                .daemon()
                                .name("head-poller-" + id)
                                .start(() -> poll(peer)));
            }
        }
    }

    private synchronized boolean shouldStop(RaftPeer peer) {
        boolean stop = closed || !voter.membership().others(voter.id()).contains(peer);
        if (stop) {
            threads.remove(peer.getId().toString());
        }
        return stop;
    }

    private void poll(RaftPeer peer) {
        while (!shouldStop(peer)) {
            try {
                ByteString response =
                        voter.connections().request(group, peer.getId(), LeafTransfer.headRequest(), REQUEST_TIMEOUT);
                TreeHead head = parseHead(response);
                states.put(peer.getId().toString(), new PeerState(head, format(peer), System.nanoTime()));
                if (forks.isPresent()) {
                    // This thread gets interrupted, which would close the store's files.
                    CompletableFuture.runAsync(
                                    () -> forks.get().compare(peer.getId().toString(), head), PeerRpc.EXECUTOR)
                            .get();
                }
            } catch (IOException | ExecutionException | RuntimeException unreachable) {
                // detected by the age of its last response
            } catch (InterruptedException e) {
                return;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
            startPollers();
        }
    }

    /** Fetches the newest record format the peer reads; 0 if its engine is inactive or it does not respond. */
    private int format(RaftPeer peer) {
        if (voter.membership().isSide(group)) {
            return 0; // a node has one version, which the main ledger's poller fetches
        }
        try {
            return voter.connections()
                    .request(voter.membership().ledgerGroup(), peer.getId(), PeerRpc.formatRequest(), REQUEST_TIMEOUT)
                    .byteAt(0);
        } catch (IOException unreachable) {
            return 0;
        }
    }

    /** Returns whether all responsive peers with an active engine can read this format. */
    boolean allSupportFormat(int format) {
        return states.entrySet().stream()
                .filter(peer -> isResponsive(peer.getKey()))
                .allMatch(
                        peer -> peer.getValue().format() == 0 || peer.getValue().format() >= format);
    }

    boolean supportsNewerThan(String peer, int format) {
        return Optional.ofNullable(states.get(peer))
                .filter(state -> state.format() > format)
                .isPresent();
    }

    int format(String peer) {
        return Optional.ofNullable(states.get(peer))
                .map(PeerState::format)
                .filter(format -> format > 0)
                .orElse(Integer.MAX_VALUE);
    }

    private static TreeHead parseHead(ByteString response) {
        ByteBuffer in = response.asReadOnlyByteBuffer();
        in.position(2 * Long.BYTES);
        long size = in.getLong();
        byte[] root = new byte[Hash.LENGTH];
        in.get(root);
        return new TreeHead(size, new Hash(root));
    }

    /** Returns the latest head that the peer reported. */
    public Optional<TreeHead> headOf(String peer) {
        return Optional.ofNullable(states.get(peer)).map(PeerState::head);
    }

    /** Returns whether the peer answered a recent poll. */
    public boolean isResponsive(String peer) {
        return Optional.ofNullable(states.get(peer))
                .filter(state -> System.nanoTime() - state.receivedAt() < UNREACHABLE_AFTER.toNanos())
                .isPresent();
    }

    @Override
    public synchronized void close() {
        closed = true;
        threads.values().forEach(Thread::interrupt);
    }
}

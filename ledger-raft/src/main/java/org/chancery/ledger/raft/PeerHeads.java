package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;

/** Polls the tree head of each remote voter once a second, on one thread per peer. */
final class PeerHeads implements AutoCloseable {

    private static final long PACE_MILLIS = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** Time without a response after which a peer counts as unreachable. */
    private static final Duration SILENT = Duration.ofSeconds(4);

    private final Map<String, Answered> known = new ConcurrentHashMap<>();
    private final Map<String, Thread> threads = new HashMap<>();
    private final Voter voter;
    private final RaftGroupId group;
    private volatile boolean closed;

    private record Answered(Head head, int form, long at) {}

    /** @param group the Raft group of the ledger to poll */
    PeerHeads(Voter voter, RaftGroupId group) {
        this.group = group;
        this.voter = voter;
        watchAll();
    }

    /** Starts any missing pollers, since nodes can join at runtime. */
    private synchronized void watchAll() {
        for (RaftPeer peer : voter.membership().others(voter.id())) {
            if (!closed) {
                threads.computeIfAbsent(
                        peer.getId().toString(),
                        id -> Thread.ofPlatform().daemon().name("head-of-" + id).start(() -> follow(peer)));
            }
        }
    }

    private synchronized boolean isOver(RaftPeer peer) {
        boolean over = closed || !voter.membership().others(voter.id()).contains(peer);
        if (over) {
            threads.remove(peer.getId().toString());
        }
        return over;
    }

    private void follow(RaftPeer peer) {
        while (!isOver(peer)) {
            try {
                ByteString answer = voter.lines().ask(group, peer.getId(), LeafCopy.noLeaves(), PATIENCE);
                known.put(peer.getId().toString(), new Answered(head(answer), form(peer), System.nanoTime()));
            } catch (IOException | RuntimeException away) {
                // detected by the age of its last response
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
            watchAll();
        }
    }

    /** Fetches the newest record format the peer reads; 0 if its engine is inactive or lacks this request. */
    private int form(RaftPeer peer) {
        if (voter.membership().isSide(group)) {
            return 0; // a node has one version, which the main ledger's poller fetches
        }
        try {
            return voter.lines()
                    .ask(voter.membership().ledgerGroup(), peer.getId(), Questions.formQuestion(), PATIENCE)
                    .byteAt(0);
        } catch (IOException older) {
            return 0;
        }
    }

    /** Returns whether all responsive peers with an active engine can read this format. */
    boolean allRead(int form) {
        return known.entrySet().stream()
                .filter(peer -> answers(peer.getKey()))
                .allMatch(peer -> peer.getValue().form() == 0 || peer.getValue().form() >= form);
    }

    boolean readsBeyond(String peer, int form) {
        return Optional.ofNullable(known.get(peer))
                .filter(answered -> answered.form() > form)
                .isPresent();
    }

    int form(String peer) {
        return Optional.ofNullable(known.get(peer))
                .map(Answered::form)
                .filter(form -> form > 0)
                .orElse(Integer.MAX_VALUE);
    }

    private static Head head(ByteString answer) {
        ByteBuffer in = answer.asReadOnlyByteBuffer();
        in.position(2 * Long.BYTES);
        long size = in.getLong();
        byte[] root = new byte[Hash.LENGTH];
        in.get(root);
        return new Head(size, new Hash(root));
    }

    /** Returns the latest head that the peer reported. */
    Optional<Head> of(String peer) {
        return Optional.ofNullable(known.get(peer)).map(Answered::head);
    }

    boolean answers(String peer) {
        return Optional.ofNullable(known.get(peer))
                .filter(answered -> System.nanoTime() - answered.at() < SILENT.toNanos())
                .isPresent();
    }

    @Override
    public synchronized void close() {
        closed = true;
        threads.values().forEach(Thread::interrupt);
    }
}

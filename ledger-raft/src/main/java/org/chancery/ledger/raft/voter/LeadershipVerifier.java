package org.chancery.ledger.raft.voter;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;

/**
 * Implements {@link ClusterMessaging#confirmLeadership}. Ratis's read index is unsuitable: it never reconfirms an
 * index, and the index of a partitioned leader does not change.
 */
final class LeadershipVerifier {

    private static final String TERM_TOPIC = "term";
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final ClusterMessaging messaging;
    private final Supplier<Optional<RaftServer.Division>> group;
    private final Executor executor;

    /** Registers the handler for peers' term requests. */
    LeadershipVerifier(ClusterMessaging messaging, Supplier<Optional<RaftServer.Division>> group, Executor executor) {
        this.messaging = messaging;
        this.group = group;
        this.executor = executor;
        messaging.registerHandler(
                TERM_TOPIC,
                request -> ByteBuffer.allocate(Long.BYTES)
                        .putLong(group.get().orElseThrow().getInfo().getCurrentTerm())
                        .array());
    }

    boolean confirm() {
        try {
            Optional<RaftServer.Division> division = group.get();
            return division.isPresent() && confirm(division.get());
        } catch (LedgerException.Unavailable beingStopped) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean confirm(RaftServer.Division division) throws InterruptedException {
        long term = division.getInfo().getCurrentTerm();
        boolean jointConsensus =
                !division.getRaftConf().getPreviousPeers().isEmpty(); // briefly, during a membership change
        if (!division.getInfo().isLeaderReady() || jointConsensus) {
            return false;
        }
        Collection<RaftPeer> voters = division.getRaftConf().getCurrentPeers();
        BlockingQueue<Boolean> responses = new LinkedBlockingQueue<>();
        voters.forEach(voter -> executor.execute(
                () -> responses.add(hasNoLaterTerm(voter.getId().toString(), term))));
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        int missing = voters.size() / 2 + 1;
        for (int received = 0; received < voters.size() && missing > 0; received++) {
            if (Boolean.TRUE.equals(responses.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS))) {
                missing--;
            }
        }
        return missing == 0 && division.getInfo().getCurrentTerm() == term;
    }

    private boolean hasNoLaterTerm(String voter, long term) {
        try {
            return voter.equals(messaging.self())
                    || ByteBuffer.wrap(messaging.request(voter, TERM_TOPIC, new byte[0], TIMEOUT))
                                    .getLong()
                            <= term;
        } catch (LedgerException unreachable) {
            return false;
        }
    }
}

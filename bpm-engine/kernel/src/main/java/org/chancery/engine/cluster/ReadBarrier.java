package org.chancery.engine.cluster;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a standby catch up with the leader, for a client that has seen newer state elsewhere. The leader reports its
 * ledger size only once its gate is open; before that it may lack its predecessor's commits. A majority must also
 * confirm its leadership, because a successor may have committed more.
 */
public final class ReadBarrier {

    private static final Logger LOG = LoggerFactory.getLogger(ReadBarrier.class);
    private static final String TOPIC = "head";
    private static final long RETRY_DELAY_MILLIS = 50;

    /** Timeout per request. A node that has just crashed is still considered the leader. */
    private static final long REQUEST_TIMEOUT_MILLIS = 1_000;

    private final ClusterMessaging members;
    private final BooleanSupplier open;
    private final LongSupplier size;
    private final ReplayWaiter replay;

    /** Waits until this node has applied the given number of leaves; returns false on timeout. */
    @FunctionalInterface
    public interface ReplayWaiter {
        boolean await(long size, long millis) throws InterruptedException;
    }

    /**
     * @param open whether this node can currently write
     * @param size the number of leaves in its log
     */
    public ReadBarrier(ClusterMessaging members, BooleanSupplier open, LongSupplier size, ReplayWaiter replay) {
        this.members = members;
        this.open = open;
        this.size = size;
        this.replay = replay;
        members.registerHandler(
                TOPIC,
                request -> isConfirmedLeader()
                        ? ByteBuffer.allocate(Long.BYTES)
                                .putLong(size.getAsLong())
                                .array()
                        : new byte[0]);
    }

    /** Waits until this node has applied everything committed before the call; returns false on timeout. */
    public boolean await(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (millisUntil(deadline) > 0) {
                OptionalLong committed = fetchCommittedSize(millisUntil(deadline));
                if (committed.isPresent()) {
                    return replay.await(committed.getAsLong(), millisUntil(deadline));
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private boolean isConfirmedLeader() {
        return open.getAsBoolean() && members.confirmLeadership();
    }

    private static long millisUntil(long deadline) {
        return TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    }

    /** Returns the leader's ledger size; empty while there is no confirmed leader. */
    private OptionalLong fetchCommittedSize(long millis) {
        Optional<String> leader = members.leader();
        if (leader.isEmpty()) {
            return OptionalLong.empty();
        }
        if (leader.get().equals(members.self())) {
            return isConfirmedLeader() ? OptionalLong.of(size.getAsLong()) : OptionalLong.empty();
        }
        try {
            byte[] response = members.request(
                    leader.get(), TOPIC, new byte[0], Duration.ofMillis(Math.clamp(millis, 1, REQUEST_TIMEOUT_MILLIS)));
            return response.length == Long.BYTES
                    ? OptionalLong.of(ByteBuffer.wrap(response).getLong())
                    : OptionalLong.empty();
        } catch (LedgerException e) {
            LOG.debug("{} did not report its ledger size", leader.get(), e);
            return OptionalLong.empty();
        }
    }
}

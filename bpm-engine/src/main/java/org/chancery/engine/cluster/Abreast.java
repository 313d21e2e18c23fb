package org.chancery.engine.cluster;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a standby catch up with the leader, for a client that has seen newer state elsewhere. The leader reports its
 * ledger size only once its gate is open; before that it may lack its predecessor's commits. A majority must also
 * confirm its leadership, because a successor may have committed more.
 */
public final class Abreast {

    private static final Logger LOG = LoggerFactory.getLogger(Abreast.class);
    private static final String TOPIC = "head";
    private static final long LOOK_AGAIN_MILLIS = 50;

    /** Timeout per request. A node that has just crashed is still considered the leader. */
    private static final long ANSWER_MILLIS = 1_000;

    private final Members members;
    private final BooleanSupplier open;
    private final LongSupplier size;
    private final Waiting replay;

    /** Waits until this node has applied the given number of leaves; returns false on timeout. */
    @FunctionalInterface
    public interface Waiting {
        boolean await(long size, long millis) throws InterruptedException;
    }

    /**
     * @param open whether this node can currently write
     * @param size the number of leaves in its log
     */
    public Abreast(Members members, BooleanSupplier open, LongSupplier size, Waiting replay) {
        this.members = members;
        this.open = open;
        this.size = size;
        this.replay = replay;
        members.answer(
                TOPIC,
                question -> knows()
                        ? ByteBuffer.allocate(Long.BYTES)
                                .putLong(size.getAsLong())
                                .array()
                        : new byte[0]);
    }

    /** Waits until this node has applied everything committed before the call; returns false on timeout. */
    public boolean await(Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        try {
            while (millisTo(end) > 0) {
                OptionalLong committed = committed(millisTo(end));
                if (committed.isPresent()) {
                    return replay.await(committed.getAsLong(), millisTo(end));
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private boolean knows() {
        return open.getAsBoolean() && members.confirmsLead();
    }

    private static long millisTo(long end) {
        return TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }

    /** Returns the leader's ledger size; empty while there is no confirmed leader. */
    private OptionalLong committed(long millis) {
        Optional<String> leader = members.leader();
        if (leader.isEmpty()) {
            return OptionalLong.empty();
        }
        if (leader.get().equals(members.self())) {
            return knows() ? OptionalLong.of(size.getAsLong()) : OptionalLong.empty();
        }
        try {
            byte[] told = members.ask(
                    leader.get(), TOPIC, new byte[0], Duration.ofMillis(Math.clamp(millis, 1, ANSWER_MILLIS)));
            return told.length == Long.BYTES
                    ? OptionalLong.of(ByteBuffer.wrap(told).getLong())
                    : OptionalLong.empty();
        } catch (LedgerException gone) {
            LOG.debug("{} did not report its ledger size", leader.get(), gone);
            return OptionalLong.empty();
        }
    }
}

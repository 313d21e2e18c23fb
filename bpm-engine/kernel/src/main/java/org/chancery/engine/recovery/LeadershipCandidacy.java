package org.chancery.engine.recovery;

import java.time.Duration;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advertises to the cluster whether this node's engine can execute commands, and hands over leadership if it cannot,
 * since such a leader would reject all writes. Has no effect on a standalone node. Thread-safe; no lock is held during
 * a handover, which may take seconds.
 */
final class LeadershipCandidacy {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipCandidacy.class);

    /** The time that a yielding node, if elected anyway, waits for a handover before it executes commands. */
    static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(3);

    /** The time for which a node that could not commit stays ineligible. */
    private static final Duration COOLDOWN = Duration.ofSeconds(30);

    private static final long NONE = -1;

    private final Ledger ledger;
    private final OutageDetector handoverDelay = new OutageDetector(HANDOVER_TIMEOUT);
    private boolean started;
    private boolean healthy = true;
    private boolean yielding;
    private long timedOutTerm = NONE;
    private long cooldownEnds = System.nanoTime();

    LeadershipCandidacy(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Called once the engine is ready. The node is then eligible to lead while it is healthy. */
    synchronized void start() {
        started = true;
        advertise();
    }

    private void advertise() {
        if (started && healthy) {
            ledger.messaging().ifPresent(members -> members.setLeaderEligible(!yielding));
        }
    }

    /** Returns whether this node could commit records as leader. */
    synchronized boolean canWrite() {
        return started && healthy && !ledger.disk().isLow();
    }

    /** Sets whether this node prefers not to lead although it could. Leadership moves if another node is ready. */
    synchronized void setYielding(boolean value) {
        if (yielding != value) {
            yielding = value;
            advertise();
        }
    }

    /**
     * Returns whether the gate should stay closed for a pending handover. Times out, in case no node takes over.
     *
     * @param elected whether this node is the ledger's leader
     */
    synchronized boolean awaitsHandover(boolean elected) {
        boolean unwilling = elected && yielding;
        boolean timedOut = handoverDelay.isPersistent(unwilling);
        return unwilling && !timedOut;
    }

    /** Marks this node as unhealthy and hands over leadership. */
    void stepDown() {
        synchronized (this) {
            if (!healthy) {
                return;
            }
            healthy = false;
            if (!started) {
                return; // it was never advertised as eligible
            }
        }
        ledger.messaging().ifPresent(LeadershipCandidacy::handOver);
    }

    /**
     * Handles a barrier with an unknown outcome. A leader with a slow disk still sends heartbeats and would never be
     * replaced, so after the second timeout in a term it steps down for a cooldown period.
     */
    void onBarrierTimeout(long term) {
        synchronized (this) {
            boolean repeated = timedOutTerm == term;
            timedOutTerm = term;
            if (!repeated) {
                return;
            }
            if (healthy) {
                LOG.warn("This node is the leader but cannot commit; its disk may be slow. Handing over leadership");
            }
            cooldownEnds = System.nanoTime() + COOLDOWN.toNanos();
        }
        stepDown();
    }

    /** Clears the timeout state after a barrier is committed. */
    synchronized void onBarrierCommitted() {
        timedOutTerm = NONE;
        cooldownEnds = System.nanoTime();
    }

    /** Makes this node eligible again, unless it is in the cooldown period. */
    synchronized void markHealthy() {
        if (!healthy && System.nanoTime() - cooldownEnds >= 0) {
            healthy = true;
            advertise();
        }
    }

    /** Withdraws and hands over leadership on shutdown. */
    void stop() {
        synchronized (this) {
            started = false;
        }
        ledger.messaging().ifPresent(LeadershipCandidacy::handOver);
    }

    /** Transfers leadership, to avoid an election timeout. */
    private static void handOver(ClusterMessaging members) {
        try {
            members.setLeaderEligible(false);
            members.transferLeadership();
        } catch (RuntimeException e) { // best effort: the other nodes can hold an election
            LOG.info("Leadership transfer failed; the other nodes will elect a leader: {}", e.getMessage());
        }
    }
}

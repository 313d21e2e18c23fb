package org.chancery.engine.replay;

import java.time.Duration;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advertises to the cluster whether this node's engine can execute commands, and hands over leadership if it cannot,
 * since such a leader would reject all writes. Has no effect on a standalone node. Thread-safe; no lock is held during
 * a handover, which may take seconds.
 */
final class Lead {

    private static final Logger LOG = LoggerFactory.getLogger(Lead.class);

    /** The time that a yielding node, if elected anyway, waits for a handover before it executes commands. */
    static final Duration RELIEF = Duration.ofSeconds(3);

    /** The time for which a node that could not commit stays ineligible. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private static final long NONE = -1;

    private final Ledger ledger;
    private final Lack unrelieved = new Lack(RELIEF);
    private boolean begun;
    private boolean able = true;
    private boolean standsBack;
    private long unsettledIn = NONE;
    private long pauseEnds = System.nanoTime();

    Lead(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Called once the engine is ready. The node is then eligible to lead while it is healthy. */
    synchronized void begin() {
        begun = true;
        offer();
    }

    private void offer() {
        if (begun && able) {
            ledger.members().ifPresent(members -> members.mayLead(!standsBack));
        }
    }

    /** Returns whether this node could commit records as leader. */
    synchronized boolean canAct() {
        return begun && able && !ledger.disk().isLow();
    }

    /** Sets whether this node prefers not to lead although it could. Leadership moves if another node is ready. */
    synchronized void standBack(boolean now) {
        if (standsBack != now) {
            standsBack = now;
            offer();
        }
    }

    /**
     * Returns whether the gate should stay closed for a pending handover. Times out, in case no node takes over.
     *
     * @param elected whether this node is the ledger's leader
     */
    synchronized boolean awaitsRelief(boolean elected) {
        boolean unwilling = elected && standsBack;
        boolean inVain = unrelieved.lasts(unwilling);
        return unwilling && !inVain;
    }

    /** Marks this node as unhealthy and hands over leadership. */
    void give() {
        synchronized (this) {
            if (!able) {
                return;
            }
            able = false;
            if (!begun) {
                return; // it was never advertised as eligible
            }
        }
        ledger.members().ifPresent(Lead::handOver);
    }

    /**
     * Handles a barrier with an unknown outcome. A leader with a slow disk still sends heartbeats and would never be
     * replaced, so after the second timeout in a term it steps down for a cooldown period.
     */
    void unsettled(long term) {
        synchronized (this) {
            boolean again = unsettledIn == term;
            unsettledIn = term;
            if (!again) {
                return;
            }
            if (able) {
                LOG.warn(
                        "This node is the leader but cannot commit; its disk may be slow. Handing over leadership");
            }
            pauseEnds = System.nanoTime() + PAUSE.toNanos();
        }
        give();
    }

    /** Clears the timeout state after a barrier is committed. */
    synchronized void settled() {
        unsettledIn = NONE;
        pauseEnds = System.nanoTime();
    }

    /** Makes this node eligible again, unless it is in the cooldown period. */
    synchronized void regain() {
        if (!able && System.nanoTime() - pauseEnds >= 0) {
            able = true;
            offer();
        }
    }

    /** Withdraws and hands over leadership on shutdown. */
    void end() {
        synchronized (this) {
            begun = false;
        }
        ledger.members().ifPresent(Lead::handOver);
    }

    /** Transfers leadership, to avoid an election timeout. */
    private static void handOver(Members members) {
        try {
            members.mayLead(false);
            members.handOver();
        } catch (RuntimeException e) { // best effort: the other nodes can hold an election
            LOG.info("Leadership transfer failed; the other nodes will elect a leader: {}", e.getMessage());
        }
    }
}

package org.chancery.engine.replay;

import java.time.Duration;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says to the other nodes whether this one's engine can act. A leader that cannot would refuse for everybody, so the lead
 * goes to one that can. On a single node there is nobody to tell. Thread-safe; no lock is held while the lead moves, which
 * may take seconds.
 */
final class Lead {

    private static final Logger LOG = LoggerFactory.getLogger(Lead.class);

    /** How long a node that stands back and is elected all the same waits to be relieved, before it executes. */
    static final Duration RELIEF = Duration.ofSeconds(3);

    /** How long a node that got nothing recorded stays away from the lead. */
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

    /** The engine is there: from now on this node may lead, as long as it can act. */
    synchronized void begin() {
        begun = true;
        offer();
    }

    private void offer() {
        if (begun && able) {
            ledger.members().ifPresent(members -> members.mayLead(!standsBack));
        }
    }

    /** Whether this node could record anything, were it to lead. */
    synchronized boolean canAct() {
        return begun && able && !ledger.disk().isLow();
    }

    /** Whether this node leaves the lead to others although it can act. The ledger moves it if one of them is ready. */
    synchronized void standBack(boolean now) {
        if (standsBack != now) {
            standsBack = now;
            offer();
        }
    }

    /**
     * Whether the gate should stay closed for now, since the lead is about to move on. Not for long: nobody may take it.
     *
     * @param elected whether this node leads the ledger
     */
    synchronized boolean awaitsRelief(boolean elected) {
        boolean unwilling = elected && standsBack;
        boolean inVain = unrelieved.lasts(unwilling);
        return unwilling && !inVain;
    }

    /** This node cannot act at present. */
    void give() {
        synchronized (this) {
            if (!able) {
                return;
            }
            able = false;
            if (!begun) {
                return; // it never said that it could
            }
        }
        ledger.members().ifPresent(Lead::handOver);
    }

    /**
     * The ledger did not say in time what became of a barrier. A leader whose own disk crawls still sends heartbeats, so
     * nobody would depose it: the second time in a term it gives the lead away, and does not ask for it for a while.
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

    /** A barrier was recorded. */
    synchronized void settled() {
        unsettledIn = NONE;
        pauseEnds = System.nanoTime();
    }

    /** It can again, as far as the caller knows. */
    synchronized void regain() {
        if (!able && System.nanoTime() - pauseEnds >= 0) {
            able = true;
            offer();
        }
    }

    /** This node stops. */
    void end() {
        synchronized (this) {
            begun = false;
        }
        ledger.members().ifPresent(Lead::handOver);
    }

    /** So that nobody has to wait for an election. */
    private static void handOver(Members members) {
        try {
            members.mayLead(false);
            members.handOver();
        } catch (RuntimeException e) { // whatever it was, the others manage without
            LOG.info("Leadership transfer failed; the other nodes will elect a leader: {}", e.getMessage());
        }
    }
}

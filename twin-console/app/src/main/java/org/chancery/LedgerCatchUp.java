package org.chancery;

import java.time.Duration;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;

/**
 * Waits for the local ledger to catch up, for commands that start only the voters. Until a quorum responds, a voter may
 * lack committed entries.
 */
final class LedgerCatchUp {

    private static final long POLL_INTERVAL_MILLIS = 50;

    private LedgerCatchUp() {}

    /** @return whether the ledger is known to hold all previously committed entries */
    static boolean await(Ledger ledger, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!ledger.status().subjectKeyQuorum()
                || ledger.writableTerm().isEmpty() && !isCaughtUpWithLeader(ledger.status())) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
        return true;
    }

    /** A node inspected while the rest of its cluster runs never becomes leader, as its engine is stopped. */
    private static boolean isCaughtUpWithLeader(LedgerStatus status) {
        return status.quorum()
                && status.peers().stream()
                        .filter(peer -> peer.role() == LedgerStatus.Role.LEADER)
                        .flatMap(leader -> leader.head().stream())
                        .anyMatch(head -> head.size() <= status.head().size());
    }
}

package org.chancery;

import java.time.Duration;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;

/**
 * Waits for the local ledger to catch up, for commands that start only the voters. Until a quorum responds, a voter may
 * lack committed entries.
 */
final class CertainLedger {

    static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long LOOK_AGAIN_MILLIS = 50;

    private CertainLedger() {}

    /** @return whether the ledger is known to hold all previously committed entries */
    static boolean await(Ledger ledger, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (!ledger.status().personKeys()
                || ledger.writableTerm().isEmpty() && !hasWhatTheLeaderHas(ledger.status())) {
            if (System.nanoTime() > end) {
                return false;
            }
            Thread.sleep(LOOK_AGAIN_MILLIS);
        }
        return true;
    }

    /** A node inspected while the rest of its cluster runs never becomes leader, as its engine is stopped. */
    private static boolean hasWhatTheLeaderHas(LedgerStatus now) {
        return now.quorum()
                && now.peers().stream()
                        .filter(peer -> peer.role() == LedgerStatus.Role.LEADER)
                        .flatMap(leader -> leader.head().stream())
                        .anyMatch(head -> head.size() <= now.head().size());
    }
}

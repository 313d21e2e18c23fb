package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import javax.sql.DataSource;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.LeafMarks;

/**
 * Reads the live database and the ledger state at the same point, without blocking transactions. A database snapshot
 * shows which leaves it contains, and the ledger state is advanced to the newest of them. Leaves that only the state
 * has are in-flight commits, whose rows are known. Any other difference is an external change.
 */
final class SharedMoment {

    /** Upper bound on commits between reading the applied set and the snapshot. Markers beyond it are not genuine. */
    private static final long MOST_AT_ONCE = 10_000;

    private final DataSource live;
    private final HeldLeaves held;
    private final LedgerState ledger;

    /** @param held the leaves that this node has committed successfully */
    SharedMoment(DataSource live, HeldLeaves held, LedgerState ledger) {
        this.live = live;
        this.held = held;
        this.ledger = ledger;
    }

    /** A query against an aligned snapshot. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Connection snapshot, Underway underway) throws SQLException;
    }

    <T> T ask(Question<T> question) throws SQLException {
        ledger.to(held.below()); // do most of the catch-up before opening the snapshot
        try (Connection snapshot = live.getConnection()) {
            long certain = held.below(); // read before the first statement; if leaves are lost, the connection fails too
            int isolation = snapshot.getTransactionIsolation();
            AuditRun.begin(snapshot);
            try {
                Set<Long> marks = LeafMarks.between(snapshot, certain, held.top() + MOST_AT_ONCE);
                long top = marks.isEmpty() ? certain : Collections.max(marks) + 1;
                synchronized (ledger) {
                    ledger.to(top);
                    return question.ask(snapshot, underway(certain, marks));
                }
            } finally {
                snapshot.rollback();
                snapshot.setTransactionIsolation(isolation);
            }
        }
    }

    private Underway underway(long certain, Set<Long> marks) {
        Underway underway = new Underway();
        for (long leaf = certain; leaf < ledger.size(); leaf++) {
            if (!marks.contains(leaf)) {
                ledger.images(leaf).forEach(underway::add);
            }
        }
        return underway;
    }
}

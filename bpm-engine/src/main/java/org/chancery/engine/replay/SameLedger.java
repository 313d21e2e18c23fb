package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.LeafMarks;
import org.chancery.ledger.Ledger;

/**
 * Verifies that a database was built from this ledger. Leaf indexes alone do not identify the log: after voters are
 * restored from an older backup, replay could skip leaves that the database never applied. Not thread-safe.
 */
final class SameLedger {

    private final Ledger ledger;
    private final DataSource database;
    private final HeldLeaves held;
    private boolean known;

    SameLedger(Ledger ledger, DataSource database, HeldLeaves held) {
        this.ledger = ledger;
        this.database = database;
        this.held = held;
    }

    /** Forces the next call to check again. */
    void doubt() {
        known = false;
    }

    /**
     * Checks on each call until the log has caught up with the database; later leaves come from this log.
     *
     * @throws Divergence if the database contains a record of another ledger
     */
    void require() throws SQLException {
        if (known) {
            return;
        }
        long size = ledger.head().size();
        try (Connection connection = database.getConnection()) {
            for (long leaf : new long[] {0, held.top() - 1}) {
                Optional<UUID> mark = leaf < 0 || leaf >= size ? Optional.empty() : LeafMarks.record(connection, leaf);
                if (mark.isPresent() && !mark.get().equals(ledger.leaf(leaf).id())) {
                    throw new Divergence(leaf, "the database holds a record of another ledger", null);
                }
            }
            connection.rollback();
        }
        known = held.top() <= size;
    }
}

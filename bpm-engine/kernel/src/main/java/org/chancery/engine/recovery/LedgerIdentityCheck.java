package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.LeafMarkerRepository;
import org.chancery.ledger.Ledger;

/**
 * Verifies that a database was built from this ledger. Leaf indexes alone do not identify the log: after voters are
 * restored from an older backup, replay could skip leaves that the database never applied. Not thread-safe.
 */
final class LedgerIdentityCheck {

    private final Ledger ledger;
    private final DataSource database;
    private final AppliedLeafSet applied;
    private boolean verified;

    LedgerIdentityCheck(Ledger ledger, DataSource database, AppliedLeafSet applied) {
        this.ledger = ledger;
        this.database = database;
        this.applied = applied;
    }

    /** Forces the next call to check again. */
    void invalidate() {
        verified = false;
    }

    /**
     * Checks on each call until the log has caught up with the database; later leaves come from this log.
     *
     * @throws LedgerDivergenceException if the database contains a record of another ledger
     */
    void verify() throws SQLException {
        if (verified) {
            return;
        }
        long size = ledger.head().size();
        try (Connection connection = database.getConnection()) {
            for (long leaf : new long[] {0, applied.upperBound() - 1}) {
                Optional<UUID> recordId = leaf < 0 || leaf >= size
                        ? Optional.empty()
                        : LeafMarkerRepository.findRecordId(connection, leaf);
                if (recordId.isPresent()
                        && !recordId.get().equals(ledger.leaf(leaf).id())) {
                    throw new LedgerDivergenceException(leaf, "the database holds a record of another ledger", null);
                }
            }
            connection.rollback();
        }
        verified = applied.upperBound() <= size;
    }
}

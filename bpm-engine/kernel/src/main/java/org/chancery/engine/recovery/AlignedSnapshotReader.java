package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import javax.sql.DataSource;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.LeafMarkerRepository;

/**
 * Reads the live database and the ledger state at the same point, without blocking transactions. A database snapshot
 * shows which leaves it contains, and the ledger state is advanced to the newest of them. Leaves that only the state
 * has are in-flight commits, whose rows are known. Any other difference is an external change.
 */
final class AlignedSnapshotReader {

    /** Upper bound on commits between reading the applied set and the snapshot. Markers beyond it are not genuine. */
    private static final long MAX_CONCURRENT_COMMITS = 10_000;

    private final DataSource live;
    private final AppliedLeafSet applied;
    private final LedgerStateStore ledger;

    /** @param applied the leaves that this node has committed successfully */
    AlignedSnapshotReader(DataSource live, AppliedLeafSet applied, LedgerStateStore ledger) {
        this.live = live;
        this.applied = applied;
        this.ledger = ledger;
    }

    /** A query against an aligned snapshot. */
    @FunctionalInterface
    interface Query<T> {
        T run(Connection snapshot, InFlightRows inFlight) throws SQLException;
    }

    <T> T read(Query<T> query) throws SQLException {
        ledger.advanceTo(applied.watermark()); // do most of the catch-up before opening the snapshot
        try (Connection snapshot = live.getConnection()) {
            long watermark =
                    applied.watermark(); // read before the first statement; if leaves are lost, the connection fails
            // too
            int isolation = snapshot.getTransactionIsolation();
            DatabaseAuditor.beginSnapshot(snapshot);
            try {
                Set<Long> markers = LeafMarkerRepository.findBetween(
                        snapshot, watermark, applied.upperBound() + MAX_CONCURRENT_COMMITS);
                long top = markers.isEmpty() ? watermark : Collections.max(markers) + 1;
                synchronized (ledger) {
                    ledger.advanceTo(top);
                    return query.run(snapshot, inFlightRows(watermark, markers));
                }
            } finally {
                snapshot.rollback();
                snapshot.setTransactionIsolation(isolation);
            }
        }
    }

    private InFlightRows inFlightRows(long watermark, Set<Long> markers) {
        InFlightRows inFlight = new InFlightRows();
        for (long leaf = watermark; leaf < ledger.size(); leaf++) {
            if (!markers.contains(leaf)) {
                ledger.images(leaf).forEach(inFlight::add);
            }
        }
        return inFlight;
    }
}

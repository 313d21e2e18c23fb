package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.integrity.OfflineRepairResult;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.LeafMarkerRepository;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.Ledger;

/**
 * Compares a stopped node's database with the ledger, at the leaves it has applied, and restores rows. This works even
 * when replay can no longer proceed. The repair is recorded in the ledger at the node's next start.
 */
public final class OfflineDatabaseRepair {

    private final EngineConfig config;
    private final Ledger ledger;

    public OfflineDatabaseRepair(EngineConfig config, Ledger ledger) {
        this.config = config;
        this.ledger = ledger;
    }

    /** @param reason the reason, which is permanently public */
    public OfflineRepairResult run(String reason) {
        OfflineDatabase offline = new OfflineDatabase(config.database());
        if (!offline.mayBeRecoverable()) {
            return new OfflineRepairResult.Rebuilt(offline.location());
        }
        HikariDataSource database = NodeDatabase.open(config.database());
        try {
            return repair(database, offline, reason);
        } catch (SQLException e) {
            throw new EngineException.Failed("database: " + e.getMessage(), e);
        } finally {
            NodeDatabase.close(database);
        }
    }

    private OfflineRepairResult repair(HikariDataSource database, OfflineDatabase offline, String reason)
            throws SQLException {
        AppliedLeafSet applied;
        try (Connection connection = database.getConnection()) {
            LiveSchema tables = LiveSchema.load(connection);
            if (tables.isEmpty()) {
                return new OfflineRepairResult.Rebuilt(offline.location());
            }
            List<Difference> missingMarkerTables = LeafMarkerRepository.TABLES.stream()
                    .filter(name -> !tables.hasTable(name))
                    .map(RowDiffer::missingTable)
                    .toList();
            if (!missingMarkerTables.isEmpty()) { // without markers, the expected rows are unknown
                return new OfflineRepairResult.Compared(missingMarkerTables, 0, 0);
            }
            SchemaMigrator.migrate(connection); // as the next start would
            long top = AppliedLeafSet.load(connection).upperBound();
            // no commits are in flight, so any gap below the top is a real loss
            applied = AppliedLeafSet.allBelow(Math.min(top, ledger.head().size()));
            connection.rollback();
        }
        try (LedgerStateStore state = openLedgerState()) {
            IntegrityScan scan = new IntegrityScan(new AlignedSnapshotReader(database, applied, state), state);
            boolean more = true;
            while (more) {
                more = scan.next();
            }
            IntegrityFindings findings = scan.findings();
            long restored = findings.differingRows() > IntegrityService.MAX_REPORTED_ROWS
                    ? 0
                    : restore(database, state, findings.rows(), reason);
            state.save();
            return new OfflineRepairResult.Compared(findings.differences(), findings.differingRows(), restored);
        }
    }

    /** Uses table definitions from a scratch database, since the live ones may have been altered. */
    private LedgerStateStore openLedgerState() throws SQLException {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection connection = scratch.getConnection()) {
            new SchemaInstaller().create(connection);
            GatedSchema schema = GatedSchema.load(connection);
            List<TableDefinition> markerTables = GatedSchema.loadMarkerTables(connection);
            return new LedgerStateStore(
                    ledger, schema, markerTables, config.stateDirectory().map(LedgerStateStore::fileIn));
        }
    }

    private int restore(HikariDataSource database, LedgerStateStore state, List<DivergentRow> rows, String reason)
            throws SQLException {
        if (rows.isEmpty()) {
            return 0;
        }
        Optional<Path> directory = config.stateDirectory();
        PendingRestorationFile note = new PendingRestorationFile(directory.orElseThrow());
        if (!note.isEmpty()) {
            throw new EngineException.NotCurrent(null);
        }
        note.write(DivergentRow.restoration(config.nodeId(), reason, rows));
        try (Connection connection = database.getConnection()) {
            return new RowRestorer(connection, state).restore(rows).size();
        }
    }
}

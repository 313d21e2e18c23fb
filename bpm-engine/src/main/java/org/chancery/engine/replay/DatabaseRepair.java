package org.chancery.engine.replay;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.Integrity;
import org.chancery.engine.StoppedRepair;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.LeafMarks;
import org.chancery.engine.h2.H2Pool;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.ledger.Ledger;

/**
 * Compares a stopped node's database with the ledger, at the leaves it has applied, and restores rows. This works even
 * when replay can no longer proceed. The repair is recorded in the ledger at the node's next start.
 */
public final class DatabaseRepair {

    private final EngineConfig config;
    private final Ledger ledger;

    public DatabaseRepair(EngineConfig config, Ledger ledger) {
        this.config = config;
        this.ledger = ledger;
    }

    /** @param ground the reason, which is permanently public */
    public StoppedRepair make(String ground) {
        StoppedDatabase stopped = new StoppedDatabase(config.database());
        if (!stopped.mayGoOn()) {
            return new StoppedRepair.Rebuilt(stopped.where());
        }
        HikariDataSource database = NodeDatabase.open(config.database());
        try {
            return repaired(database, stopped, ground);
        } catch (SQLException e) {
            throw new EngineException.Failed("database: " + e.getMessage(), e);
        } finally {
            NodeDatabase.close(database);
        }
    }

    private StoppedRepair repaired(HikariDataSource database, StoppedDatabase stopped, String ground)
            throws SQLException {
        HeldLeaves held;
        try (Connection connection = database.getConnection()) {
            LiveTables tables = LiveTables.load(connection);
            if (tables.isEmpty()) {
                return new StoppedRepair.Rebuilt(stopped.where());
            }
            List<Difference> noMarks = LeafMarks.TABLES.stream()
                    .filter(name -> !tables.has(name))
                    .map(CellDifferences::noTable)
                    .toList();
            if (!noMarks.isEmpty()) { // without markers, the expected rows are unknown
                return new StoppedRepair.Compared(noMarks, 0, 0);
            }
            SchemaChanges.make(connection); // as the next start would
            long top = HeldLeaves.load(connection).top();
            // no commits are in flight, so any gap below the top is a real loss
            held = HeldLeaves.allBelow(Math.min(top, ledger.head().size()));
            connection.rollback();
        }
        try (LedgerState state = state()) {
            RowRound round = new RowRound(new SharedMoment(database, held, state), state);
            boolean more = true;
            while (more) {
                more = round.next();
            }
            Found found = round.found();
            long restored =
                    found.differing() > Integrity.MOST_NAMED ? 0 : restore(database, state, found.rows(), ground);
            state.save();
            return new StoppedRepair.Compared(found.differences(), found.differing(), restored);
        }
    }

    /** Uses table definitions from a scratch database, since the live ones may have been altered. */
    private LedgerState state() throws SQLException {
        try (HikariDataSource scratch = H2Pool.scratch();
                Connection connection = scratch.getConnection()) {
            new SchemaScripts().create(connection);
            Schema schema = Schema.load(connection);
            List<Table> marks = Schema.marks(connection);
            return new LedgerState(ledger, schema, marks, config.stateFolder().map(LedgerState::in));
        }
    }

    private int restore(HikariDataSource database, LedgerState state, List<WrongRow> rows, String ground)
            throws SQLException {
        if (rows.isEmpty()) {
            return 0;
        }
        Optional<Path> folder = config.stateFolder();
        RestorationNote note = new RestorationNote(folder.orElseThrow());
        if (!note.isTold()) {
            throw new EngineException.NotCurrent(null);
        }
        note.write(WrongRow.restoration(config.nodeId(), ground, rows));
        try (Connection connection = database.getConnection()) {
            return new RowRestore(connection, state).restore(rows).size();
        }
    }
}

package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.chancery.engine.AuditReport;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.StoppedAudit;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;

/**
 * Rebuilds the state from the ledger in a scratch database and compares it with a live database (I3). The live database
 * is read in one snapshot, and exactly the leaves that it has marked are replayed, so both sides represent the same
 * point in time.
 */
public final class AuditRun {

    /**
     * In an offline audit, a marker missing at least this far below the highest leaf counts as deleted. Tampering is
     * more likely than a commit that hung while a thousand others finished. If it was such a commit, the report lists
     * its changes as missing, and the recommended rebuild loses nothing.
     *
     * <p>A marker missing closer to the top counts as lag, which the next start replays. A running node knows what it
     * committed and needs no such limit.
     */
    private static final long IN_FLIGHT = 1_000;

    private final Ledger ledger;
    private final PersonKeys keys;

    public AuditRun(Ledger ledger, PersonKeys keys) {
        this.ledger = ledger;
        this.keys = keys;
    }

    /**
     * Audits a stopped node's database as it is, without replaying, repairing or moving anything.
     *
     * @throws Divergence if the ledger itself cannot be replayed
     */
    public StoppedAudit ofStopped(EngineConfig.Database database) {
        StoppedDatabase stopped = new StoppedDatabase(database);
        Optional<StoppedAudit> absent = stopped.absent();
        if (absent.isPresent()) {
            return absent.get();
        }
        try (Connection snapshot = stopped.open()) {
            begin(snapshot);
            LiveTables tables = LiveTables.load(snapshot);
            Optional<StoppedAudit> silent = stopped.silent(tables);
            if (silent.isPresent()) {
                return silent.get();
            }
            long size = ledger.head().size();
            HeldLeaves held = HeldLeaves.load(snapshot);
            if (size == 0 && held.top() == 0) {
                return new StoppedAudit.NoEntries();
            }
            return new StoppedAudit.Compared(
                    compare(snapshot, tables, held, certain(held, size), size), stopped.wasClosed());
        } catch (SQLException e) {
            return stopped.refused(e);
        }
    }

    /**
     * Returns the leaves that a stopped database must contain, even if their markers are missing.
     *
     * @param size the size of the ledger
     */
    static HeldLeaves certain(HeldLeaves held, long size) {
        return held.and(HeldLeaves.allBelow(Math.min(held.top(), size) - IN_FLIGHT));
    }

    /** Audits a database in use, without blocking writers. */
    public AuditReport of(DataSource live) throws SQLException {
        return of(live, new HeldLeaves());
    }

    /**
     * Audits a database in use, and reliably distinguishes slow commits from deleted markers.
     *
     * @param known the leaves that this node has committed successfully; a missing marker for one of them was deleted.
     *     Leaves committed after this call may be absent.
     */
    public AuditReport of(DataSource live, HeldLeaves known) throws SQLException {
        try (Connection snapshot = live.getConnection()) {
            HeldLeaves before = known.copy(); // copy before the first statement; if leaves are lost, the connection fails too
            long size = ledger.head().size(); // the snapshot need not contain later leaves
            int isolation = snapshot.getTransactionIsolation();
            begin(snapshot);
            try {
                HeldLeaves held = HeldLeaves.load(snapshot);
                return compare(snapshot, LiveTables.load(snapshot), held, held.and(before), size);
            } finally {
                snapshot.rollback();
                snapshot.setTransactionIsolation(isolation);
            }
        }
    }

    /** Serializable gives one snapshot of all tables on both databases; H2's repeatable read is per table. */
    static void begin(Connection snapshot) throws SQLException {
        snapshot.setAutoCommit(false);
        snapshot.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    }

    /**
     * Gaps in the markers may be independent commits interrupted by a crash. If replay fails without them, their
     * markers were deleted, and all leaves are replayed.
     *
     * @param certain the leaves that must be present, which are replayed
     */
    private AuditReport compare(Connection snapshot, LiveTables tables, HeldLeaves held, HeldLeaves certain, long size)
            throws SQLException {
        long top = Math.min(held.top(), size);
        try {
            return compareAt(snapshot, tables, held, certain, size);
        } catch (Divergence gap) {
            if (certain.missing(0, top) == 0) {
                throw gap;
            }
            return compareAt(snapshot, tables, held, certain.and(HeldLeaves.allBelow(top)), size);
        }
    }

    private AuditReport compareAt(
            Connection snapshot, LiveTables tables, HeldLeaves held, HeldLeaves certain, long size)
            throws SQLException {
        try (Rebuilt rebuilt = Rebuilt.of(ledger, certain)) {
            Schema schema = rebuilt.schema();
            StateComparison comparison = new StateComparison(rebuilt.connection(), snapshot, tables);
            int inForce = VersionInForce.of(rebuilt.connection());
            for (Table table : schema.tables()) {
                Table due = due(table, inForce, tables);
                if (!due.columns().isEmpty()) {
                    comparison.compare(due);
                }
            }
            long rows = comparison.rows();
            for (Table table : Schema.marks(rebuilt.connection())) {
                comparison.compare(table);
            }
            comparison.compareNames();
            return new AuditReport(
                    held.top(),
                    certain.missing(0, size),
                    schema.tables().size(),
                    rows,
                    comparison.differences(),
                    erasedFields(rebuilt.connection()));
        }
    }

    /** A database from an older release needs only the active version's columns. Key columns precede added ones. */
    private static Table due(Table table, int inForce, LiveTables live) {
        int version = table.columns().stream()
                .filter(column -> live.columns(table.name()).contains(column.name()))
                .mapToInt(Table.Column::since)
                .reduce(inForce, Math::max);
        List<Table.Column> columns = table.columns().stream()
                .filter(column -> column.since() <= version)
                .toList();
        return new Table(table.id(), table.name(), columns, table.key());
    }

    private long erasedFields(Connection rebuilt) throws SQLException {
        Set<String> erased = new TreeSet<>();
        long count = 0;
        try (PreparedStatement query = rebuilt.prepareStatement("select PERSON_ID_ from CH_FIELD");
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                String person = rows.getString(1);
                if (erased.contains(person) || keys.erased(person)) {
                    erased.add(person);
                    count++;
                }
            }
        }
        return count;
    }
}

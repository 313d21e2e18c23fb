package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.StoppedAudit;
import org.chancery.engine.h2.H2Folder;

/** Read-only access to a stopped node's database. Nothing is repaired, moved or replayed. */
final class StoppedDatabase {

    /** Also writes no trace file and does not wait for a lock; the files must not be open elsewhere. */
    private static final String H2_READING = ";TIME ZONE=UTC;ACCESS_MODE_DATA=r;IFEXISTS=TRUE;TRACE_LEVEL_FILE=0";

    /** Thrown if a running node holds the PostgreSQL database. */
    private static final class InUse extends SQLException {
        private static final long serialVersionUID = 1;
    }

    private final EngineConfig.Database database;

    StoppedDatabase(EngineConfig.Database database) {
        this.database = database;
    }

    /** Returns the directory or URL. */
    String where() {
        return switch (database) {
            case EngineConfig.Database.Memory none -> "memory";
            case EngineConfig.Database.H2 h2 -> h2.folder().toString();
            case EngineConfig.Database.Postgres pg -> pg.url();
        };
    }

    Connection open() throws SQLException {
        return switch (database) {
            case EngineConfig.Database.Memory none -> throw new SQLException("an in-memory database does not outlive its node");
            case EngineConfig.Database.H2 h2 ->
                DriverManager.getConnection(new H2Folder(h2.folder()).url() + H2_READING, "sa", "");
            case EngineConfig.Database.Postgres pg -> openPostgres(pg);
        };
    }

    /** Uses autosave, so that one unreadable table does not abort the snapshot and hide the others. */
    private static Connection openPostgres(EngineConfig.Database.Postgres pg) throws SQLException {
        String url = pg.url() + (pg.url().contains("?") ? "&" : "?") + "autosave=always";
        Connection connection = DriverManager.getConnection(url, pg.user(), pg.password());
        try {
            if (NodeLock.isTaken(connection, pg.schema())) {
                throw new InUse();
            }
            connection.setReadOnly(true);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns whether the content is consistent. PostgreSQL always recovers by itself. */
    boolean wasClosed() {
        return !(database instanceof EngineConfig.Database.H2 h2) || new H2Folder(h2.folder()).wasClosed();
    }

    /** Returns whether the next start may reuse this database instead of rebuilding it. */
    boolean mayGoOn() {
        return !(database instanceof EngineConfig.Database.H2 h2) || new H2Folder(h2.folder()).mayGoOn();
    }

    /** Returns the audit result if the database file is missing. */
    Optional<StoppedAudit> absent() {
        return database instanceof EngineConfig.Database.H2 h2 && !new H2Folder(h2.folder()).exists()
                ? Optional.of(new StoppedAudit.Missing(where()))
                : Optional.empty();
    }

    /** Returns the audit result if the leaf marker tables are missing, which prevents a comparison. */
    Optional<StoppedAudit> silent(LiveTables tables) {
        if (tables.has("CH_LEAF") && tables.has("CH_LEAF_CASE")) {
            return Optional.empty();
        }
        return Optional.of(
                tables.isEmpty()
                        ? new StoppedAudit.Missing(where())
                        : new StoppedAudit.Unreadable(
                                where(), "it lacks the leaf marker tables CH_LEAF and CH_LEAF_CASE"));
    }

    StoppedAudit refused(SQLException failure) {
        return failure instanceof InUse || H2Folder.isInUse(failure)
                ? new StoppedAudit.InUse(where())
                : new StoppedAudit.Unreadable(where(), String.valueOf(failure.getMessage()));
    }
}

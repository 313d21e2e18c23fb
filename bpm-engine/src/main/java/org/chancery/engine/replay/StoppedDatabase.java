package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.StoppedAudit;
import org.chancery.engine.h2.H2Folder;

/**
 * The database of a node that does not run, opened for reading only: what is damaged is not mended, moved aside or
 * brought up to the ledger.
 */
final class StoppedDatabase {

    /** No trace file either, and no wait for a lock: nobody else may have the files open. */
    private static final String H2_READING = ";TIME ZONE=UTC;ACCESS_MODE_DATA=r;IFEXISTS=TRUE;TRACE_LEVEL_FILE=0";

    /** A node that runs has the PostgreSQL database. */
    private static final class InUse extends SQLException {
        private static final long serialVersionUID = 1;
    }

    private final EngineConfig.Database database;

    StoppedDatabase(EngineConfig.Database database) {
        this.database = database;
    }

    /** Its folder or address. */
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

    /** A statement that fails there must not end the snapshot, so that one unreadable table does not hide the others. */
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

    /** Whether all that it says can be believed; PostgreSQL recovers by itself. */
    boolean wasClosed() {
        return !(database instanceof EngineConfig.Database.H2 h2) || new H2Folder(h2.folder()).wasClosed();
    }

    /** Whether the next start may go on with it, and not with an empty one. */
    boolean mayGoOn() {
        return !(database instanceof EngineConfig.Database.H2 h2) || new H2Folder(h2.folder()).mayGoOn();
    }

    /** Why there is nothing to open, seen from outside. */
    Optional<StoppedAudit> absent() {
        return database instanceof EngineConfig.Database.H2 h2 && !new H2Folder(h2.folder()).exists()
                ? Optional.of(new StoppedAudit.Missing(where()))
                : Optional.empty();
    }

    /** Why an opened database cannot be compared: it does not say what it holds. */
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

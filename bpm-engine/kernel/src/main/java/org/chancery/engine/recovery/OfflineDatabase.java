package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.h2.H2Directory;

/** Read-only access to a stopped node's database. Nothing is repaired, moved or replayed. */
final class OfflineDatabase {

    /** Also writes no trace file and does not wait for a lock; the files must not be open elsewhere. */
    private static final String H2_READ_ONLY = ";TIME ZONE=UTC;ACCESS_MODE_DATA=r;IFEXISTS=TRUE;TRACE_LEVEL_FILE=0";

    /** Thrown if a running node holds the PostgreSQL database. */
    private static final class InUseException extends SQLException {}

    private final EngineConfig.Database database;

    OfflineDatabase(EngineConfig.Database database) {
        this.database = database;
    }

    /** Returns the directory or URL. */
    String location() {
        return switch (database) {
            case EngineConfig.Database.Memory none -> "memory";
            case EngineConfig.Database.H2 h2 -> h2.directory().toString();
            case EngineConfig.Database.Postgres pg -> pg.url();
        };
    }

    Connection open() throws SQLException {
        return switch (database) {
            case EngineConfig.Database.Memory none ->
                throw new SQLException("an in-memory database does not outlive its node");
            case EngineConfig.Database.H2 h2 ->
                DriverManager.getConnection(new H2Directory(h2.directory()).url() + H2_READ_ONLY, "sa", "");
            case EngineConfig.Database.Postgres pg -> openPostgres(pg);
        };
    }

    /** Uses autosave, so that one unreadable table does not abort the snapshot and hide the others. */
    private static Connection openPostgres(EngineConfig.Database.Postgres pg) throws SQLException {
        String url = pg.url() + (pg.url().contains("?") ? "&" : "?") + "autosave=always";
        Connection connection = DriverManager.getConnection(url, pg.user(), pg.password());
        try {
            if (PostgresNodeLock.isInUse(connection, pg.schema())) {
                throw new InUseException();
            }
            connection.setReadOnly(true);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns whether the content is consistent. PostgreSQL always recovers by itself. */
    boolean wasClosedCleanly() {
        return !(database instanceof EngineConfig.Database.H2 h2) || new H2Directory(h2.directory()).wasClosedCleanly();
    }

    /** Returns whether the next start may reuse this database instead of rebuilding it. */
    boolean mayBeRecoverable() {
        return !(database instanceof EngineConfig.Database.H2 h2) || new H2Directory(h2.directory()).mayBeRecoverable();
    }

    /** Returns the audit result if the database file is missing. */
    Optional<OfflineAuditResult> checkExists() {
        return database instanceof EngineConfig.Database.H2 h2 && !new H2Directory(h2.directory()).exists()
                ? Optional.of(new OfflineAuditResult.Missing(location()))
                : Optional.empty();
    }

    /** Returns the audit result if the leaf marker tables are missing, which prevents a comparison. */
    Optional<OfflineAuditResult> checkMarkerTables(LiveSchema tables) {
        if (tables.hasTable("CH_LEAF") && tables.hasTable("CH_LEAF_CASE")) {
            return Optional.empty();
        }
        return Optional.of(
                tables.isEmpty()
                        ? new OfflineAuditResult.Missing(location())
                        : new OfflineAuditResult.Unreadable(
                                location(), "it lacks the leaf marker tables CH_LEAF and CH_LEAF_CASE"));
    }

    OfflineAuditResult toAuditResult(SQLException failure) {
        return failure instanceof InUseException || H2Directory.isInUse(failure)
                ? new OfflineAuditResult.InUse(location())
                : new OfflineAuditResult.Unreadable(location(), String.valueOf(failure.getMessage()));
    }
}

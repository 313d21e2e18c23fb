package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.chancery.engine.rowimage.SchemaVersions;

/**
 * Creates the tables, columns and indexes of later schema versions before the database is used. They stay empty until
 * their version is activated. The installed version is tracked in an ungated table.
 *
 * <p>This is atomic on PostgreSQL. On H2 it is not, but a crash rolls the file back to when it was opened, and a
 * failure causes a rebuild (ADR 0015).
 */
public final class SchemaMigrator {

    private static final String VERSION_TABLE = "CHANCERY_SCHEMA";

    private SchemaMigrator() {}

    /** Installs all missing versions of this release and commits. */
    public static void migrate(Connection connection) throws SQLException {
        migrate(connection, SchemaVersions.BUNDLED.latest());
    }

    static void migrate(Connection connection, int target) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int version = installedVersion(connection) + 1; version <= target; version++) {
                statement.execute("create table if not exists " + VERSION_TABLE + " (VERSION_ integer primary key)");
                for (String sql : SchemaVersions.BUNDLED.statements(version)) {
                    statement.execute(sql);
                }
                statement.execute("insert into " + VERSION_TABLE + " values (" + version + ")");
            }
        }
        connection.commit();
    }

    /**
     * Returns the latest version installed in the database.
     *
     * @throws SQLException if the query fails or this release does not support that version
     */
    static int installedVersion(Connection connection) throws SQLException {
        if (!SchemaInstaller.hasTable(connection, VERSION_TABLE)) {
            return SchemaVersions.FIRST;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select max(VERSION_) from " + VERSION_TABLE)) {
            row.next();
            int installed = Math.max(SchemaVersions.FIRST, row.getInt(1));
            if (installed > SchemaVersions.BUNDLED.latest()) {
                throw new SQLException("a newer release of Chancery upgraded it to schema version " + installed
                        + "; start that release, or use an empty database, which is rebuilt from the ledger");
            }
            return installed;
        }
    }
}

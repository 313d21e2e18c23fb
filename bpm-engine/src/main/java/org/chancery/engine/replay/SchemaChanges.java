package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.chancery.engine.image.SchemaVersions;

/**
 * Creates the tables, columns and indexes of later schema versions before the database is used. They stay empty until
 * their version is activated. The installed version is tracked in an ungated table.
 *
 * <p>This is atomic on PostgreSQL. On H2 it is not, but a crash rolls the file back to when it was opened, and a
 * failure causes a rebuild (ADR 0015).
 */
public final class SchemaChanges {

    private static final String MADE = "CHANCERY_SCHEMA";

    private SchemaChanges() {}

    /** Installs all missing versions of this release and commits. */
    public static void make(Connection connection) throws SQLException {
        make(connection, SchemaVersions.SHIPPED.newest());
    }

    static void make(Connection connection, int wanted) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int version = made(connection) + 1; version <= wanted; version++) {
                statement.execute("create table if not exists " + MADE + " (VERSION_ integer primary key)");
                for (String sql : SchemaVersions.SHIPPED.statements(version)) {
                    statement.execute(sql);
                }
                statement.execute("insert into " + MADE + " values (" + version + ")");
            }
        }
        connection.commit();
    }

    /**
     * Returns the latest version installed in the database.
     *
     * @throws SQLException if the query fails or this release does not support that version
     */
    static int made(Connection connection) throws SQLException {
        if (!SchemaScripts.has(connection, MADE)) {
            return SchemaVersions.FIRST;
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select max(VERSION_) from " + MADE)) {
            row.next();
            int made = Math.max(SchemaVersions.FIRST, row.getInt(1));
            if (made > SchemaVersions.SHIPPED.newest()) {
                throw new SQLException("a newer release of Chancery upgraded it to schema version " + made
                        + "; start that release, or use an empty database, which is rebuilt from the ledger");
            }
            return made;
        }
    }
}

package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.chancery.engine.image.SchemaVersions;

/**
 * Gives a database the tables, columns and indexes of later versions before anybody uses it. They stay empty until
 * their version is in force. How far a database has come stands in a table of its own, which is no part of the state.
 *
 * <p>PostgreSQL does all of it or nothing. H2 does not, but a crash takes it back to its opening, and a failure rebuilds it (ADR 0015).
 */
public final class SchemaChanges {

    private static final String MADE = "CHANCERY_SCHEMA";

    private SchemaChanges() {}

    /** Makes what is missing of all versions that this program has, and commits. */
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
     * The version up to which this database has its tables.
     *
     * @throws SQLException also if this program does not have that version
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

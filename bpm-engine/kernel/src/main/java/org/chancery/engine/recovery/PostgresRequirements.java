package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.h2.H2ConnectionPool;

/** Checks that a PostgreSQL database is suitable for a node, before anything is changed. */
final class PostgresRequirements {

    /** PostgreSQL reports its version as a number: 150004 is 15.4. */
    private static final int MIN_MAJOR_VERSION = 15;

    private static final int MAJOR = 10_000;
    private static final String UTF8 = "UTF8";

    /** The tables that the scripts create, by versions. Computed only if a database already has tables. */
    private static final Map<Map<String, Integer>, LiveSchema> EXPECTED_SCHEMAS = new ConcurrentHashMap<>();

    private PostgresRequirements() {}

    /**
     * @throws SQLException if the database is unsuitable; the message gives the reason and remedy, without a full stop
     */
    static void check(Connection connection) throws SQLException {
        Optional<String> problem = Server.of(connection).findProblem();
        if (problem.isEmpty()) {
            problem = findSchemaProblem(connection);
        }
        if (problem.isPresent()) {
            throw new SQLException(problem.get());
        }
    }

    /** @param standby whether the server is a read-only replica */
    record Server(int version, String encoding, boolean standby) {

        static Server of(Connection connection) throws SQLException {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("select current_setting('server_version_num')::int,"
                            + " current_setting('server_encoding'), pg_is_in_recovery()")) {
                row.next();
                return new Server(row.getInt(1), row.getString(2), row.getBoolean(3));
            }
        }

        /** Returns the reason if the server is unsuitable. */
        Optional<String> findProblem() {
            if (version < MIN_MAJOR_VERSION * MAJOR) {
                return Optional.of("its server is PostgreSQL " + version / MAJOR + "; use version " + MIN_MAJOR_VERSION
                        + " or newer");
            }
            if (standby) {
                return Optional.of("its server is a read-only replica; use the primary");
            }
            return UTF8.equals(encoding)
                    ? Optional.empty()
                    : Optional.of("its encoding is " + encoding + "; use a database created with UTF8");
        }
    }

    /** Tables with unrelated names are ignored. */
    private static Optional<String> findSchemaProblem(Connection connection) throws SQLException {
        LiveSchema found = LiveSchema.load(connection);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        if (!SchemaInstaller.exists(connection)) {
            return Optional.of("it contains tables of another application, such as "
                    + found.tableNames().iterator().next() + "; use an empty database");
        }
        return found.findDifference(EXPECTED_SCHEMAS.computeIfAbsent(
                        SchemaMigrator.installedVersions(connection), PostgresRequirements::expectedSchema))
                .map(table -> "its table " + table + " does not match this version of Chancery; drop the database and"
                        + " recreate it, and it will be rebuilt from the ledger");
    }

    private static LiveSchema expectedSchema(Map<String, Integer> versions) {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection connection = scratch.getConnection()) {
            new SchemaInstaller().create(connection, versions);
            return LiveSchema.load(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}

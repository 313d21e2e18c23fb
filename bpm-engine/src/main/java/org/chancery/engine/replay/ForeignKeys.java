package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Suspends foreign keys while tables are loaded one by one. H2 has a setting for this. PostgreSQL's setting needs a
 * superuser, so the constraints are dropped and recreated atomically in the loading transaction.
 */
final class ForeignKeys implements AutoCloseable {

    private static final String CONSTRAINTS = """
            select conrelid::regclass::text, quote_ident(conname), pg_get_constraintdef(oid) from pg_constraint
            where contype = 'f' and connamespace = current_schema()::regnamespace order by 1, 2""";

    private final Connection connection;
    private final boolean transactional;
    private final List<String> again = new ArrayList<>();

    private ForeignKeys(Connection connection) throws SQLException {
        this.connection = connection;
        this.transactional = areTransactional(connection);
    }

    /** Returns whether a rollback restores the constraints. */
    static boolean areTransactional(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equalsIgnoreCase("postgresql");
    }

    /** On PostgreSQL, this is part of the current transaction. */
    static ForeignKeys lift(Connection connection) throws SQLException {
        ForeignKeys keys = new ForeignKeys(connection);
        if (keys.transactional) {
            keys.drop();
        } else {
            keys.run("set referential_integrity false");
        }
        return keys;
    }

    private void drop() throws SQLException {
        List<String> drops = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(CONSTRAINTS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                String constraint = "alter table " + rows.getString(1) + " %s constraint " + rows.getString(2);
                drops.add(constraint.formatted("drop"));
                again.add(constraint.formatted("add") + " " + rows.getString(3));
            }
        }
        for (String drop : drops) {
            run(drop);
        }
    }

    /** Restores the constraints after loading. PostgreSQL validates the rows. */
    void restore() throws SQLException {
        for (String constraint : again) {
            run(constraint);
        }
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        if (!transactional) {
            run("set referential_integrity true");
        }
    }
}

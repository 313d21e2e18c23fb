package org.chancery.engine.recovery;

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
final class ForeignKeySuspension implements AutoCloseable {

    private static final String CONSTRAINTS = """
            select conrelid::regclass::text, quote_ident(conname), pg_get_constraintdef(oid) from pg_constraint
            where contype = 'f' and connamespace = current_schema()::regnamespace order by 1, 2""";

    private final Connection connection;
    private final boolean transactional;
    private final List<String> restoreStatements = new ArrayList<>();

    private ForeignKeySuspension(Connection connection) throws SQLException {
        this.connection = connection;
        this.transactional = isTransactional(connection);
    }

    /** Returns whether a rollback restores the constraints. */
    static boolean isTransactional(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equalsIgnoreCase("postgresql");
    }

    /** On PostgreSQL, this is part of the current transaction. */
    static ForeignKeySuspension suspend(Connection connection) throws SQLException {
        ForeignKeySuspension suspension = new ForeignKeySuspension(connection);
        if (suspension.transactional) {
            suspension.drop();
        } else {
            suspension.execute("set referential_integrity false");
        }
        return suspension;
    }

    private void drop() throws SQLException {
        List<String> drops = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(CONSTRAINTS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                String constraint = "alter table " + rows.getString(1) + " %s constraint " + rows.getString(2);
                drops.add(constraint.formatted("drop"));
                restoreStatements.add(constraint.formatted("add") + " " + rows.getString(3));
            }
        }
        for (String drop : drops) {
            execute(drop);
        }
    }

    /** Restores the constraints after loading. PostgreSQL validates the rows. */
    void restore() throws SQLException {
        for (String constraint : restoreStatements) {
            execute(constraint);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        if (!transactional) {
            execute("set referential_integrity true");
        }
    }
}

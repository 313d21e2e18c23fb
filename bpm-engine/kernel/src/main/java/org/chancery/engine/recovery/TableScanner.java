package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.chancery.engine.rowimage.ColumnKind;
import org.chancery.engine.rowimage.TableDefinition;

/** Reads whole tables, using the Java types of row images. */
final class TableScanner {

    /** Without a fetch size, PostgreSQL returns the whole table at once. */
    private static final int FETCH_SIZE = 500;

    /** Smaller, because a row with binary columns may be megabytes. */
    private static final int BINARY_FETCH_SIZE = 20;

    private TableScanner() {}

    /** Receives each row. */
    @FunctionalInterface
    interface Visitor {
        void accept(Object[] key, Object[] values);
    }

    static void read(Connection connection, TableDefinition table, Visitor visitor) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("select " + table.allColumns() + " from " + table.name())) {
            query.setFetchSize(hasBytes(table) ? BINARY_FETCH_SIZE : FETCH_SIZE);
            read(query, table, visitor);
        }
    }

    /**
     * Reads a table of any size in storage order. H2 is queried in pages, because it would copy the whole result to a
     * file first.
     *
     * @param snapshot a connection that sees the same rows in every statement
     */
    static void scan(Connection snapshot, TableDefinition table, Visitor visitor) throws SQLException {
        if (!snapshot.getMetaData().getDatabaseProductName().equals("H2")) {
            read(snapshot, table, visitor);
            return;
        }
        try (PreparedStatement query = snapshot.prepareStatement("select " + table.allColumns() + ", _ROWID_ from "
                + table.name() + " where _ROWID_ >= ? order by _ROWID_ limit " + FETCH_SIZE)) {
            long from = Long.MIN_VALUE;
            for (int count = FETCH_SIZE; count == FETCH_SIZE; ) {
                query.setLong(1, from);
                try (ResultSet rows = query.executeQuery()) {
                    for (count = 0; rows.next(); count++) {
                        visit(rows, table, visitor);
                        from = rows.getLong(table.columns().size() + 1);
                    }
                }
                if (from++ == Long.MAX_VALUE) {
                    return;
                }
            }
        }
    }

    /** @param query must select all columns of the table */
    static void read(PreparedStatement query, TableDefinition table, Visitor visitor) throws SQLException {
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                visit(rows, table, visitor);
            }
        }
    }

    /** Reads only the keys. */
    static void readKeys(Connection connection, TableDefinition table, Consumer<Object[]> visitor) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("select " + table.keyColumns() + " from " + table.name())) {
            query.setFetchSize(FETCH_SIZE);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    visitor.accept(table.readKey(rows));
                }
            }
        }
    }

    private static boolean hasBytes(TableDefinition table) {
        return IntStream.of(table.columnIndexes()).anyMatch(column -> table.kind(column) == ColumnKind.BYTES);
    }

    private static void visit(ResultSet rows, TableDefinition table, Visitor visitor) throws SQLException {
        Object[] values = table.readRow(rows);
        Object[] key = new Object[table.key().size()];
        for (int i = 0; i < key.length; i++) {
            key[i] = values[table.key().get(i)];
        }
        visitor.accept(key, values);
    }
}

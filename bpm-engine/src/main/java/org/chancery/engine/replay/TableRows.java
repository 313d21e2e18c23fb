package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.chancery.engine.image.ColumnKind;
import org.chancery.engine.image.Table;

/** Reads whole tables, using the Java types of row images. */
final class TableRows {

    /** Without a fetch size, PostgreSQL returns the whole table at once. */
    private static final int FETCHED = 500;

    /** Smaller, because a row with binary columns may be megabytes. */
    private static final int FETCHED_WITH_BYTES = 20;

    private TableRows() {}

    /** Receives each row. */
    @FunctionalInterface
    interface Visitor {
        void row(Object[] key, Object[] values);
    }

    static void read(Connection connection, Table table, Visitor visitor) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("select " + table.allColumns() + " from " + table.name())) {
            query.setFetchSize(hasBytes(table) ? FETCHED_WITH_BYTES : FETCHED);
            read(query, table, visitor);
        }
    }

    /**
     * Reads a table of any size in storage order. H2 is queried in pages, because it would copy the whole result to a
     * file first.
     *
     * @param snapshot a connection that sees the same rows in every statement
     */
    static void scan(Connection snapshot, Table table, Visitor visitor) throws SQLException {
        if (!snapshot.getMetaData().getDatabaseProductName().equals("H2")) {
            read(snapshot, table, visitor);
            return;
        }
        try (PreparedStatement query = snapshot.prepareStatement("select " + table.allColumns() + ", _ROWID_ from "
                + table.name() + " where _ROWID_ >= ? order by _ROWID_ limit " + FETCHED)) {
            long from = Long.MIN_VALUE;
            for (int got = FETCHED; got == FETCHED; ) {
                query.setLong(1, from);
                try (ResultSet rows = query.executeQuery()) {
                    for (got = 0; rows.next(); got++) {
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
    static void read(PreparedStatement query, Table table, Visitor visitor) throws SQLException {
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                visit(rows, table, visitor);
            }
        }
    }

    /** Reads only the keys. */
    static void keys(Connection connection, Table table, Consumer<Object[]> visitor) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("select " + table.keyColumns() + " from " + table.name())) {
            query.setFetchSize(FETCHED);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    Object[] key = new Object[table.key().size()];
                    for (int i = 0; i < key.length; i++) {
                        key[i] = table.kind(table.key().get(i)).read(rows, i + 1);
                    }
                    visitor.accept(key);
                }
            }
        }
    }

    private static boolean hasBytes(Table table) {
        return IntStream.of(table.everyColumn()).anyMatch(column -> table.kind(column) == ColumnKind.BYTES);
    }

    private static void visit(ResultSet rows, Table table, Visitor visitor) throws SQLException {
        Object[] values = new Object[table.columns().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.kind(i).read(rows, i + 1);
        }
        Object[] key = new Object[table.key().size()];
        for (int i = 0; i < key.length; i++) {
            key[i] = values[table.key().get(i)];
        }
        visitor.row(key, values);
    }
}

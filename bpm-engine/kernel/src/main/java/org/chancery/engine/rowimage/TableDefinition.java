package org.chancery.engine.rowimage;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The definition of a gated table. Columns are sorted by the version that added them, then by name, so their numbers
 * are the same on both database products and in all versions.
 *
 * @param id identifies the table in records
 * @param name in upper case
 * @param columns in that order
 * @param key indices into {@code columns} of the primary key's columns, in key order
 */
public record TableDefinition(TableId id, String name, List<Column> columns, List<Integer> key) {

    /**
     * @param name the name in upper case
     * @param hasDefault whether the column has a default value
     * @param since the schema version that added the column
     */
    public record Column(String name, ColumnKind kind, boolean hasDefault, int since) {}

    public TableDefinition {
        columns = List.copyOf(columns);
        key = List.copyOf(key);
    }

    /** Returns the schema version that added this table. */
    public int since() {
        return columns.getFirst().since();
    }

    /** Returns whether the column was added in a later version than the table. */
    boolean isAdded(int column) {
        return columns.get(column).since() > since();
    }

    /** Returns the index of a column, or -1. */
    public int indexOf(String column) {
        String upper = column.toUpperCase(Locale.ROOT);
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(upper)) {
                return i;
            }
        }
        return -1;
    }

    public ColumnKind kind(int column) {
        return columns.get(column).kind();
    }

    /** Returns {@code A = ? AND B = ?} for the primary key. */
    public String keyPredicate() {
        return key.stream().map(i -> columns.get(i).name() + " = ?").collect(Collectors.joining(" AND "));
    }

    /** The key's columns, comma separated, in key order. */
    public String keyColumns() {
        return key.stream().map(i -> columns.get(i).name()).collect(Collectors.joining(", "));
    }

    /** Binds a primary key to consecutive parameters, starting at {@code first}. */
    public void bindKey(PreparedStatement statement, Object[] values, int first) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            kind(key.get(i)).bind(statement, first + i, values[i]);
        }
    }

    /** Reads a row that consists of the {@link #keyColumns}. */
    public Object[] readKey(ResultSet row) throws SQLException {
        Object[] values = new Object[key.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = kind(key.get(i)).read(row, i + 1);
        }
        return values;
    }

    /** Reads a row that starts with {@link #allColumns}. */
    public Object[] readRow(ResultSet row) throws SQLException {
        Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = kind(i).read(row, i + 1);
        }
        return values;
    }

    /** All columns, comma separated, in image order. */
    public String allColumns() {
        return columns.stream().map(Column::name).collect(Collectors.joining(", "));
    }

    /** Returns the indices of all columns. */
    public int[] columnIndexes() {
        return IntStream.range(0, columns.size()).toArray();
    }

    /** Formats a key for display, joining its values with {@code /}. */
    public String formatKey(Object[] values) {
        return IntStream.range(0, key.size())
                .mapToObj(i -> kind(key.get(i)).format(values[i]))
                .collect(Collectors.joining("/"));
    }

    @Override
    public String toString() {
        return name + Arrays.toString(columns.stream().map(Column::name).toArray());
    }
}

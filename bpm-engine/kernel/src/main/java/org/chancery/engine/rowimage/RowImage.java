package org.chancery.engine.rowimage;

/**
 * The change that one statement made to one row.
 *
 * @param table the row's table
 * @param change the type of change
 * @param key the primary key values in key order, as the Java types of their {@link ColumnKind}
 * @param columns the indices of the written columns; empty for a delete
 * @param values the new values, one for each of {@code columns}
 */
public record RowImage(TableDefinition table, Change change, Object[] key, int[] columns, Object[] values) {

    /** The type of a row change. */
    public enum Change {
        INSERT,
        UPDATE,
        DELETE
    }

    private static final int[] NO_COLUMNS = {};
    private static final Object[] NO_VALUES = {};

    public static RowImage delete(TableDefinition table, Object[] key) {
        return new RowImage(table, Change.DELETE, key, NO_COLUMNS, NO_VALUES);
    }

    /** Returns an update that changes nothing, but locks the row. */
    public static RowImage lock(TableDefinition table, Object[] key) {
        return new RowImage(table, Change.UPDATE, key, new int[] {table.key().getFirst()}, new Object[] {key[0]});
    }

    /** @param values the values of all columns */
    public static RowImage insert(TableDefinition table, Object[] values) {
        return new RowImage(
                table, Change.INSERT, CanonicalRowCodec.keyOf(table, values), table.columnIndexes(), values);
    }

    /** Returns whether it is the result of {@link #lock}. */
    public boolean isLock() {
        return change == Change.UPDATE && columns.length == 1 && table.key().contains(columns[0]);
    }

    /** Returns the value written to a column, or {@code null} if it was set to NULL or not written. */
    public Object value(String column) {
        int wanted = table.indexOf(column);
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] == wanted) {
                return values[i];
            }
        }
        return null;
    }

    /** Returns the oldest schema version that can hold this image. */
    public int version() {
        int version = table.since();
        for (int i = 0; i < columns.length; i++) {
            if (isEncoded(i)) {
                version = Math.max(version, table.columns().get(columns[i]).since());
            }
        }
        return version;
    }

    /** An insert omits NULLs in added columns, which have no default, so that older nodes can read it. */
    boolean isEncoded(int index) {
        return change != Change.INSERT || values[index] != null || !table.isAdded(columns[index]);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append(change).append(' ').append(table.name()).append(' ').append(table.formatKey(key));
        for (int i = 0; i < columns.length; i++) {
            text.append(' ').append(table.columns().get(columns[i]).name()).append('=');
            text.append(table.kind(columns[i]).format(values[i]));
        }
        return text.toString();
    }
}

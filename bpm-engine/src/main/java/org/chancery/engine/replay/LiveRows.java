package org.chancery.engine.replay;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.Table;

/** Reads rows of a live database by key, independent of the database's sort order. */
final class LiveRows {

    /** Maximum number of keys per query. */
    private static final int AT_ONCE = 100;

    private LiveRows() {}

    /** Returns the values of all columns by {@link RowBytes#key}. Missing rows are omitted. */
    static Map<ByteBuffer, Object[]> of(Connection connection, Table table, List<Object[]> keys) throws SQLException {
        Map<ByteBuffer, Object[]> found = new HashMap<>();
        if (keys.isEmpty()) {
            return found;
        }
        int atOnce = table.key().size() == 1 ? Math.min(AT_ONCE, keys.size()) : 1;
        try (PreparedStatement query = connection.prepareStatement(
                "select " + table.allColumns() + " from " + table.name() + " where " + condition(table, atOnce))) {
            for (int from = 0; from < keys.size(); from += atOnce) {
                bind(query, table, keys, from, atOnce);
                TableRows.read(
                        query, table, (key, values) -> found.put(ByteBuffer.wrap(RowBytes.key(table, key)), values));
            }
        }
        return found;
    }

    private static String condition(Table table, int atOnce) {
        return table.key().size() > 1
                ? table.keyPredicate()
                : table.keyColumns() + " in ("
                        + Stream.generate(() -> "?").limit(atOnce).collect(Collectors.joining(", ")) + ")";
    }

    /** The last batch is padded by repeating its last key. */
    private static void bind(PreparedStatement query, Table table, List<Object[]> keys, int from, int atOnce)
            throws SQLException {
        int next = 1;
        for (int i = 0; i < atOnce; i++) {
            Object[] key = keys.get(Math.min(from + i, keys.size() - 1));
            for (int part = 0; part < key.length; part++) {
                table.kind(table.key().get(part)).bind(query, next++, key[part]);
            }
        }
    }
}

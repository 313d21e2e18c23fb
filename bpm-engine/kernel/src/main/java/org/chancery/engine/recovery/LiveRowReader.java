package org.chancery.engine.recovery;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.TableDefinition;

/** Reads rows of a live database by key, independent of the database's sort order. */
final class LiveRowReader {

    /** Maximum number of keys per query. */
    private static final int MAX_BATCH_SIZE = 100;

    private LiveRowReader() {}

    /** Returns the values of all columns by {@link CanonicalRowCodec#encodeKey}. Missing rows are omitted. */
    static Map<ByteBuffer, Object[]> read(Connection connection, TableDefinition table, List<Object[]> keys)
            throws SQLException {
        Map<ByteBuffer, Object[]> found = new HashMap<>();
        if (keys.isEmpty()) {
            return found;
        }
        int batchSize = table.key().size() == 1 ? Math.min(MAX_BATCH_SIZE, keys.size()) : 1;
        try (PreparedStatement query = connection.prepareStatement(
                "select " + table.allColumns() + " from " + table.name() + " where " + condition(table, batchSize))) {
            for (int from = 0; from < keys.size(); from += batchSize) {
                bind(query, table, keys, from, batchSize);
                TableScanner.read(
                        query,
                        table,
                        (key, values) -> found.put(ByteBuffer.wrap(CanonicalRowCodec.encodeKey(table, key)), values));
            }
        }
        return found;
    }

    private static String condition(TableDefinition table, int batchSize) {
        return table.key().size() > 1
                ? table.keyPredicate()
                : table.keyColumns() + " in ("
                        + Stream.generate(() -> "?").limit(batchSize).collect(Collectors.joining(", ")) + ")";
    }

    /** The last batch is padded by repeating its last key. */
    private static void bind(
            PreparedStatement query, TableDefinition table, List<Object[]> keys, int from, int batchSize)
            throws SQLException {
        for (int i = 0; i < batchSize; i++) {
            Object[] key = keys.get(Math.min(from + i, keys.size() - 1));
            table.bindKey(query, key, 1 + i * key.length);
        }
    }
}

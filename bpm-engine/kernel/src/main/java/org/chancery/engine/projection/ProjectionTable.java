package org.chancery.engine.projection;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.ColumnKind;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowSetHash;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.rowimage.TableId;

/** One table of the projection. Changes are buffered, so a row is written once per batch. Not thread-safe. */
final class ProjectionTable {

    private final TableDefinition definition;
    private final PreparedStatement select;
    private final PreparedStatement replace;
    private final PreparedStatement delete;
    private final Map<List<Object>, PendingRow> pending = new LinkedHashMap<>();

    /** For each column of the source table, its index in this table, or -1. */
    private int[] targets;

    /** The values of a row before and after the batch; {@code null} if it does not exist. */
    private static final class PendingRow {
        Object[] before;
        Object[] after;
    }

    ProjectionTable(Connection connection, String name) throws SQLException {
        definition = loadDefinition(connection, name);
        String byKey = " from " + name + " where " + definition.keyPredicate();
        select = connection.prepareStatement("select " + definition.allColumns() + byKey);
        delete = connection.prepareStatement("delete" + byKey);
        replace = connection.prepareStatement("replace into " + name + " values ("
                + String.join(", ", Collections.nCopies(definition.columns().size(), "?")) + ")");
    }

    private static TableDefinition loadDefinition(Connection connection, String name) throws SQLException {
        List<TableDefinition.Column> columns = new ArrayList<>();
        SortedMap<Integer, Integer> key = new TreeMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("pragma table_info(" + name + ")")) {
            while (row.next()) {
                if (row.getInt("pk") > 0) {
                    key.put(row.getInt("pk"), columns.size());
                }
                ColumnKind kind = ColumnKind.valueOf(row.getString("type"));
                columns.add(new TableDefinition.Column(row.getString("name"), kind, false, SchemaVersions.FIRST));
            }
        }
        return new TableDefinition(new TableId("projection", 0), name, columns, List.copyOf(key.values()));
    }

    /** Applies a change of the source table, which has the same name and key, and at least the same columns. */
    void apply(RowImage image) throws SQLException {
        if (targets == null) {
            targets = image.table().columns().stream()
                    .mapToInt(column -> definition.indexOf(column.name()))
                    .toArray();
        }
        if (image.change() == RowImage.Change.UPDATE
                && Arrays.stream(image.columns()).allMatch(column -> targets[column] < 0)) {
            return;
        }
        PendingRow row = load(image.key());
        switch (image.change()) {
            case DELETE -> row.after = null;
            case INSERT -> row.after = new Object[definition.columns().size()];
            case UPDATE -> {}
        }
        for (int i = 0; i < image.columns().length && row.after != null; i++) {
            if (targets[image.columns()[i]] >= 0) {
                row.after[targets[image.columns()[i]]] = image.values()[i];
            }
        }
    }

    /** Inserts or replaces a row. */
    void put(Object... values) throws SQLException {
        load(CanonicalRowCodec.keyOf(definition, values)).after = values;
    }

    private PendingRow load(Object[] key) throws SQLException {
        PendingRow row = pending.get(Arrays.asList(key));
        if (row == null) {
            row = new PendingRow();
            definition.bindKey(select, key, 1);
            try (ResultSet stored = select.executeQuery()) {
                if (stored.next()) {
                    row.before = definition.readRow(stored);
                    row.after = row.before.clone();
                }
            }
            pending.put(Arrays.asList(key), row);
        }
        return row;
    }

    /** Writes the buffered changes, and updates the hash of all rows. */
    void flush(RowSetHash hash) throws SQLException {
        for (PendingRow row : pending.values()) {
            if (Arrays.equals(row.before, row.after)) {
                continue;
            }
            if (row.before != null) {
                hash.remove(encode(row.before));
            }
            if (row.after == null) {
                definition.bindKey(delete, CanonicalRowCodec.keyOf(definition, row.before), 1);
                delete.addBatch();
            } else {
                hash.add(encode(row.after));
                for (int i = 0; i < row.after.length; i++) {
                    definition.kind(i).bind(replace, i + 1, row.after[i]);
                }
                replace.addBatch();
            }
        }
        if (!pending.isEmpty()) {
            delete.executeBatch();
            replace.executeBatch();
            pending.clear();
        }
    }

    /**
     * Adds all stored rows to a hash. Thread-safe.
     *
     * @param afterRow called after each row
     */
    void hashRows(Connection snapshot, RowSetHash hash, Runnable afterRow) throws SQLException {
        try (Statement statement = snapshot.createStatement();
                ResultSet rows =
                        statement.executeQuery("select " + definition.allColumns() + " from " + definition.name())) {
            while (rows.next()) {
                hash.add(encode(definition.readRow(rows)));
                afterRow.run();
            }
        }
    }

    /** Includes the table's name, so that a row cannot be moved to another table of the same shape. */
    private byte[] encode(Object[] values) {
        byte[] row = CanonicalRowCodec.encode(definition, values);
        return ByteBuffer.allocate(Integer.BYTES + row.length)
                .putInt(definition.name().hashCode())
                .put(row)
                .array();
    }
}

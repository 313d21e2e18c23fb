package org.chancery.engine.validation;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.gate.LeafMarkerRepository;
import org.chancery.engine.rowimage.ColumnKind;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * What a database requires of one table's rows. A member must reject a row that a database would refuse, because every
 * node would stop at it for good.
 *
 * @param references the parent table of each column that is a foreign key, by column index
 * @param indexes the column indexes of each index
 * @param uniqueIndexes those of them that are unique, except the primary key
 */
record TableConstraints(
        List<Column> columns,
        Map<Integer, TableDefinition> references,
        List<int[]> indexes,
        List<int[]> uniqueIndexes) {
    /** PostgreSQL refuses an index entry of more than 2,704 bytes, including its own headers. */
    private static final int MAX_INDEX_BYTES = 2_600;

    private static final long MAX_MICROS =
            ChronoUnit.MILLIS.between(Instant.EPOCH, Instant.parse("9999-12-31T00:00:00Z")) * 1_000;

    /** @param size the most characters, or the bits of an integer */
    record Column(boolean required, long size) {}

    /** Reads the constraints of all tables from an H2 database. */
    static Map<String, TableConstraints> load(Connection h2, GatedSchema schema) throws SQLException {
        Map<String, TableConstraints> all = new HashMap<>();
        DatabaseMetaData database = h2.getMetaData();
        for (String name : Stream.concat(
                        schema.tables().stream().map(TableDefinition::name), LeafMarkerRepository.TABLES.stream())
                .toList()) {
            TableDefinition table = schema.require(name);
            Column[] columns = new Column[table.columns().size()];
            try (ResultSet row = database.getColumns(null, h2.getSchema(), name.replace("_", "\\_"), null)) {
                while (row.next()) {
                    columns[table.indexOf(row.getString("COLUMN_NAME"))] =
                            new Column(row.getString("IS_NULLABLE").equals("NO"), row.getLong("COLUMN_SIZE"));
                }
            }
            Map<Integer, TableDefinition> references = new TreeMap<>();
            try (ResultSet row = database.getImportedKeys(null, h2.getSchema(), name)) {
                while (row.next()) {
                    references.put(
                            table.indexOf(row.getString("FKCOLUMN_NAME")),
                            schema.require(row.getString("PKTABLE_NAME")));
                }
            }
            List<int[]> unique = loadIndexes(h2, table, true).stream()
                    .filter(index -> !Arrays.stream(index).boxed().toList().equals(table.key()))
                    .toList();
            all.put(name, new TableConstraints(List.of(columns), references, loadIndexes(h2, table, false), unique));
        }
        return Map.copyOf(all);
    }

    private static List<int[]> loadIndexes(Connection h2, TableDefinition table, boolean uniqueOnly)
            throws SQLException {
        Map<String, List<Integer>> indexes = new TreeMap<>();
        try (ResultSet row = h2.getMetaData().getIndexInfo(null, h2.getSchema(), table.name(), uniqueOnly, true)) {
            while (row.next()) {
                indexes.computeIfAbsent(row.getString("INDEX_NAME"), _ -> new ArrayList<>())
                        .add(table.indexOf(row.getString("COLUMN_NAME")));
            }
        }
        return indexes.values().stream()
                .map(index -> index.stream().mapToInt(Integer::intValue).toArray())
                .toList();
    }

    /** Returns whether each value fits its column, and each index entry can be stored. */
    boolean accepts(TableDefinition table, Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (!fits(table.kind(i), columns.get(i), values[i])) {
                return false;
            }
        }
        return indexes.stream().allMatch(index -> countBytes(index, values) <= MAX_INDEX_BYTES);
    }

    /** The same for a row of the history, of which only this change is known. */
    boolean accepts(RowImage image) {
        Object[] values = new Object[columns.size()];
        for (int i = 0; i < image.columns().length; i++) {
            int column = image.columns()[i];
            values[column] = image.values()[i];
            if (!fits(image.table().kind(column), columns.get(column), values[column])) {
                return false;
            }
        }
        return image.change() != RowImage.Change.INSERT || accepts(image.table(), values);
    }

    private static boolean fits(ColumnKind kind, Column column, Object value) {
        return switch (value) {
            case null -> !column.required();
            case String text -> text.length() <= column.size() && text.indexOf(0) < 0;
            case Long micros when kind == ColumnKind.TIMESTAMP -> micros >= -MAX_MICROS / 5 && micros <= MAX_MICROS;
            case Long number -> number >> column.size() - 1 == number >> Long.SIZE - 1;
            case Double number -> Double.isFinite(number);
            default -> true;
        };
    }

    private static int countBytes(int[] index, Object[] values) {
        int bytes = 0;
        for (int column : index) {
            bytes += values[column] instanceof String text ? text.getBytes(StandardCharsets.UTF_8).length : Long.BYTES;
        }
        return bytes;
    }
}

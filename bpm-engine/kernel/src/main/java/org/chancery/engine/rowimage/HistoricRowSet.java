package org.chancery.engine.rowimage;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rows that are rebuilt in memory by applying the row images of records. Not thread-safe. */
public final class HistoricRowSet {

    private static final long MICROS_PER_MILLI = 1_000;

    private final Map<String, Map<List<Object>, Row>> tables = new HashMap<>();

    /** @param values by column index, as the Java types of their {@link ColumnKind} */
    public record Row(TableDefinition table, Object[] values) {

        /** Returns the column's value; {@code null} for SQL NULL. */
        public Object value(String column) {
            return values[table.indexOf(column)];
        }

        /** Returns the column as text, or an empty string for NULL. */
        public String text(String column) {
            return value(column) instanceof String text ? text : "";
        }

        public boolean has(String column) {
            return value(column) != null;
        }

        public boolean isTrue(String column) {
            return Boolean.TRUE.equals(value(column)) || number(column) != 0;
        }

        /** Returns an integer column, or 0 for NULL. */
        public long number(String column) {
            return value(column) instanceof Long number ? number : 0;
        }

        /** Returns a timestamp column in epoch milliseconds, or 0 for NULL. */
        public long millis(String column) {
            return Math.floorDiv(number(column), MICROS_PER_MILLI);
        }
    }

    /** Applies a row image. Images must be applied in ledger order. An update of an unknown row is ignored. */
    public void apply(RowImage image) {
        TableDefinition table = image.table();
        Map<List<Object>, Row> rows = tables.computeIfAbsent(table.name(), first -> new LinkedHashMap<>());
        List<Object> key = Arrays.asList(image.key());
        switch (image.change()) {
            case DELETE -> rows.remove(key);
            case INSERT ->
                rows.put(key, new Row(table, new Object[table.columns().size()]));
            case UPDATE -> {}
        }
        Row row = rows.get(key);
        if (row != null) {
            for (int i = 0; i < image.columns().length; i++) {
                row.values()[image.columns()[i]] = image.values()[i];
            }
            deriveDuration(row);
        }
    }

    /** Operaton would read a history row back to compute its duration, so the image of the update has none. */
    private static void deriveDuration(Row row) {
        int duration = row.table().indexOf("DURATION_");
        if (duration >= 0 && row.table().name().startsWith("ACT_") && row.has("END_TIME_")) {
            row.values()[duration] = row.millis("END_TIME_") - row.millis("START_TIME_");
        }
    }

    /** Returns the rows of all tables. */
    public Stream<Row> all() {
        return tables.values().stream().flatMap(rows -> rows.values().stream());
    }

    /** Returns a table's rows, in the order of their insertion. */
    public Stream<Row> select(String table) {
        return tables.getOrDefault(table, Map.of()).values().stream();
    }

    /** Returns the table's rows in which the column equals the text. */
    public Stream<Row> select(String table, String column, String text) {
        return select(table).filter(row -> row.text(column).equals(text));
    }
}

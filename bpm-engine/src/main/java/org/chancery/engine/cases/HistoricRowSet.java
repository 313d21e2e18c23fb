package org.chancery.engine.cases;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.rowimage.RowImage;

/** The rows of selected tables, rebuilt by applying the row images of records. */
final class HistoricRowSet {

    private final Map<String, Map<List<Object>, Row>> tables = new HashMap<>();

    /** Values by column. Numbers are integers or decimals; timestamps are microseconds since 1970. */
    record Row(Map<String, Object> values) {

        String text(String column) {
            return values.get(column) instanceof String text ? text : "";
        }

        boolean has(String column) {
            return values.get(column) != null;
        }

        boolean isTrue(String column) {
            return Boolean.TRUE.equals(values.get(column)) || number(column) != 0;
        }

        /** Returns the column as a long, or 0 if it is absent. */
        long number(String column) {
            return values.get(column) instanceof Long number ? number : 0;
        }
    }

    /** @param tableNames the tables to track */
    HistoricRowSet(Set<String> tableNames) {
        tableNames.forEach(table -> tables.put(table, new LinkedHashMap<>()));
    }

    /** Applies a row image. Images must be applied in ledger order. */
    void apply(RowImage image) {
        Map<List<Object>, Row> rows = tables.get(image.table().name());
        if (rows == null) {
            return;
        }
        List<Object> key = Arrays.asList(image.key());
        if (image.change() == RowImage.Change.DELETE) {
            rows.remove(key);
            return;
        }
        Map<String, Object> values =
                rows.computeIfAbsent(key, missing -> new Row(new HashMap<>())).values();
        for (int i = 0; i < key.size(); i++) {
            values.put(image.table().columns().get(image.table().key().get(i)).name(), key.get(i));
        }
        for (int i = 0; i < image.columns().length; i++) {
            values.put(image.table().columns().get(image.columns()[i]).name(), image.values()[i]);
        }
    }

    /** Returns the table's rows in which the column equals the text. */
    Stream<Row> select(String table, String column, String text) {
        return tables.get(table).values().stream()
                .filter(row -> row.text(column).equals(text));
    }
}

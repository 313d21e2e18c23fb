package org.chancery.perf.inbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.Jdbc;

/** The rows of a case created by the engine, used as a template for copies with new ids. */
final class CaseRowTemplate {

    /** The condition that selects a case's rows in each table, in foreign key order. */
    private static final List<Map.Entry<String, String>> TABLES = List.of(
            Map.entry("CH_CASE", "ROOT_ID_ = ?"),
            Map.entry("CH_TERM", "ROOT_ID_ = ?"),
            Map.entry("ACT_RU_EXECUTION", "PROC_INST_ID_ = ?"),
            Map.entry("ACT_RU_TASK", "PROC_INST_ID_ = ?"),
            Map.entry("ACT_RU_IDENTITYLINK", "TASK_ID_ in (select ID_ from ACT_RU_TASK where PROC_INST_ID_ = ?)"),
            Map.entry("ACT_RU_VARIABLE", "PROC_INST_ID_ = ?"),
            Map.entry("CH_CASE_GROUP", "ROOT_ID_ = ?"));

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final String SERIAL_PLACEHOLDER = "¤";

    /** @param cells by column, without null values */
    record Row(String table, Map<String, Object> cells) {}

    private final CaseEntity source;
    private final List<Row> rows = new ArrayList<>();

    /**
     * For each string that names the case, its applicant or a row: the parts between which the serial number is
     * inserted.
     */
    private final Map<String, String[]> pieces = new HashMap<>();

    CaseRowTemplate(Connection connection, String number) {
        source = new CaseRepository(connection).findByNumber(number).orElseThrow();
        for (Map.Entry<String, String> table : TABLES) {
            rows.addAll(Jdbc.query(
                    connection,
                    "select * from " + table.getKey() + " where " + table.getValue(),
                    row -> new Row(table.getKey(), cells(row)),
                    source.rootId()));
        }
        Map<String, String> ids = new HashMap<>();
        UnaryOperator<String> newId =
                old -> "0" + SERIAL_PLACEHOLDER + "-%04x-4000-8000-%012x".formatted(tag(), ids.size());
        rows.forEach(row -> row.cells().forEach((column, value) -> {
            if (value instanceof String text && !column.contains("DEF")) {
                String renamed = text.replace(number, number + "-" + SERIAL_PLACEHOLDER)
                        .replace(source.applicant(), person(SERIAL_PLACEHOLDER));
                String pattern = column.equals("IDEMPOTENCY_KEY_")
                        ? number + "-" + SERIAL_PLACEHOLDER
                        : ID.matcher(renamed).replaceAll(id -> ids.computeIfAbsent(id.group(), newId));
                pieces.put(text, pattern.split(SERIAL_PLACEHOLDER, -1));
            }
        }));
    }

    private int tag() {
        return source.number().hashCode() & 0xffff;
    }

    private static Map<String, Object> cells(ResultSet row) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        Map<String, Object> cells = new LinkedHashMap<>();
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            if (row.getObject(column) != null) {
                cells.put(columns.getColumnName(column), row.getObject(column));
            }
        }
        return cells;
    }

    String number(long serial) {
        return source.number() + "-" + digits(serial);
    }

    String applicant(long serial) {
        return person(digits(serial));
    }

    private String person(String digits) {
        return "p-" + tag() + "-" + digits;
    }

    private static String digits(long serial) {
        return Long.toString(10_000_000 + serial).substring(1);
    }

    /**
     * Returns mutable rows for a copy that was submitted {@code serial} seconds later, or earlier if it has ended. Ids increase, like the engine's.
     */
    List<Row> copy(long serial) {
        String digits = digits(serial);
        long offsetMillis = TimeUnit.SECONDS.toMillis(source.endedAt().isPresent() ? -serial : serial);
        List<Row> copies = new ArrayList<>();
        for (Row row : rows) {
            Map<String, Object> cells = new LinkedHashMap<>(row.cells());
            cells.replaceAll((column, value) -> switch (value) {
                case String text when !column.contains("DEF") -> String.join(digits, pieces.get(text));
                case Timestamp time -> new Timestamp(time.getTime() + offsetMillis);
                case Long millis when column.endsWith("_AT_") -> millis + offsetMillis;
                default -> value;
            });
            copies.add(new Row(row.table(), cells));
        }
        return copies;
    }

    /** Inserts the rows in order. */
    static void insert(Connection connection, List<Row> rows) {
        Map<Shape, PreparedStatement> inserts = new HashMap<>();
        try {
            try {
                for (Row row : rows) {
                    Shape shape = new Shape(row.table(), List.copyOf(row.cells().keySet()));
                    if (!inserts.containsKey(shape)) {
                        inserts.put(shape, connection.prepareStatement(shape.insertSql()));
                    }
                    PreparedStatement insert = inserts.get(shape);
                    int index = 1;
                    for (Object value : row.cells().values()) {
                        insert.setObject(index++, value);
                    }
                    insert.executeUpdate();
                }
            } finally {
                for (PreparedStatement insert : inserts.values()) {
                    insert.close();
                }
            }
        } catch (SQLException e) {
            throw Jdbc.translate(e);
        }
    }

    private record Shape(String table, List<String> columns) {
        String insertSql() {
            String placeholders = String.join(", ", Collections.nCopies(columns.size(), "?"));
            return "insert into %s (%s) values (%s)".formatted(table, String.join(", ", columns), placeholders);
        }
    }
}

package org.chancery.perf.inbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;

/** Rows of a case that the engine made, from which others are made under new ids. */
final class Template {

    /** The column that ties each table's rows to their case; a row stands after those that it refers to. */
    private static final List<Map.Entry<String, String>> TABLES = List.of(
            Map.entry("CH_CASE", "ROOT_ID_"),
            Map.entry("ACT_RU_EXECUTION", "PROC_INST_ID_"),
            Map.entry("ACT_RU_TASK", "PROC_INST_ID_"),
            Map.entry("ACT_RU_IDENTITYLINK", "(select t.PROC_INST_ID_ from ACT_RU_TASK t where t.ID_ = TASK_ID_)"),
            Map.entry("ACT_RU_VARIABLE", "PROC_INST_ID_"),
            Map.entry("ACT_HI_PROCINST", "PROC_INST_ID_"),
            Map.entry("ACT_HI_TASKINST", "ROOT_PROC_INST_ID_"),
            Map.entry("ACT_HI_IDENTITYLINK", "TYPE_ = 'candidate' and ROOT_PROC_INST_ID_"));

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** @param cells by column, without those that are empty */
    record Row(String table, Map<String, Object> cells) {}

    private final String number;
    private final List<Row> rows = new ArrayList<>();

    Template(Connection connection, String number) {
        this.number = number;
        String root = new CaseTable(connection).byNumber(number).orElseThrow().rootId();
        for (Map.Entry<String, String> table : TABLES) {
            rows.addAll(Sql.ask(
                    connection,
                    "select * from " + table.getKey() + " where " + table.getValue() + " = ?",
                    row -> new Row(table.getKey(), cells(row)),
                    root));
        }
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
        return number + "-" + serial;
    }

    /** The rows of another case, to be changed at will. Ids of one case lie together, as the engine's do. */
    List<Row> copy(long serial) {
        List<Row> copies = new ArrayList<>();
        Map<String, String> ids = new HashMap<>();
        UnaryOperator<String> drawn = old -> new UUID((long) number.hashCode() << 32 | serial, ids.size()).toString();
        for (Row row : rows) {
            Map<String, Object> cells = new LinkedHashMap<>(row.cells());
            cells.replaceAll((column, value) -> value instanceof String text && !column.contains("DEF")
                    ? ID.matcher(text.replace(number, number(serial)))
                            .replaceAll(id -> ids.computeIfAbsent(id.group(), drawn))
                    : value);
            cells.replace("IDEMPOTENCY_KEY_", number(serial));
            copies.add(new Row(row.table(), cells));
        }
        return copies;
    }

    static void insert(Connection connection, Row row) {
        String marks = String.join(", ", Collections.nCopies(row.cells().size(), "?"));
        String sql = "insert into %s (%s) values (%s)"
                .formatted(row.table(), String.join(", ", row.cells().keySet()), marks);
        try (PreparedStatement insert = connection.prepareStatement(sql)) {
            int place = 1;
            for (Object value : row.cells().values()) {
                insert.setObject(place++, value);
            }
            insert.executeUpdate();
        } catch (SQLException e) {
            throw Sql.refusal(e);
        }
    }
}

package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.image.Table;

/**
 * Compares tables on two connections by row and column, in any row order. A missing or unreadable live table or column
 * is reported as a difference, and the comparison continues.
 */
final class StateComparison {

    private static final String ALL = CellDifferences.ALL;
    private static final int VALID_SECONDS = 5;

    private final Connection rebuilt;
    private final Connection live;
    private final TableShapes shapes;
    private final List<Difference> differences = new ArrayList<>();
    private long rows;

    StateComparison(Connection rebuilt, Connection live, LiveTables liveTables) {
        this.rebuilt = rebuilt;
        this.live = live;
        this.shapes = new TableShapes(liveTables);
    }

    void compare(Table table) throws SQLException {
        Table common = shapes.common(table);
        if (common.key().size() < table.key().size()) {
            return; // already reported as a missing table or key column; rows cannot be matched
        }
        Map<List<Object>, Object[]> expected = new HashMap<>();
        TableRows.read(rebuilt, common, (key, values) -> expected.put(Arrays.asList(key), values));
        int all = expected.size();
        try {
            TableRows.read(live, common, (key, values) -> row(common, key, values, expected));
        } catch (SQLException e) {
            if (!live.isValid(VALID_SECONDS)) {
                throw e;
            }
            differences.add(new Difference(
                    table.name(), ALL, ALL, "(" + all + " rows)", "(cannot be read: " + e.getMessage() + ")"));
            return;
        }
        expected.forEach((key, values) -> differences.addAll(CellDifferences.of(common, key.toArray(), values, null)));
    }

    private void row(Table table, Object[] key, Object[] values, Map<List<Object>, Object[]> expected) {
        rows++;
        differences.addAll(CellDifferences.of(table, key, expected.remove(Arrays.asList(key)), values));
    }

    /** Reports live engine tables that the ledger does not have. */
    void compareNames() {
        shapes.strangers();
    }

    List<Difference> differences() {
        List<Difference> all = new ArrayList<>(shapes.differences());
        all.addAll(differences);
        return all;
    }

    long rows() {
        return rows;
    }
}

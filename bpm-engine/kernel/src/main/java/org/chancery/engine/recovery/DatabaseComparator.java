package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * Compares tables on two connections by row and column, in any row order. A missing or unreadable live table or column
 * is reported as a difference, and the comparison continues.
 */
final class DatabaseComparator {

    private static final String ALL = RowDiffer.ALL;
    private static final int VALID_SECONDS = 5;

    private final Connection rebuilt;
    private final Connection live;
    private final SchemaComparator schemaComparator;
    private final List<Difference> differences = new ArrayList<>();
    private long rows;

    DatabaseComparator(Connection rebuilt, Connection live, LiveSchema liveTables) {
        this.rebuilt = rebuilt;
        this.live = live;
        this.schemaComparator = new SchemaComparator(liveTables);
    }

    void compare(TableDefinition table) throws SQLException {
        TableDefinition common = schemaComparator.commonColumns(table);
        if (common.key().size() < table.key().size()) {
            return; // already reported as a missing table or key column; rows cannot be matched
        }
        Map<List<Object>, Object[]> expected = new HashMap<>();
        TableScanner.read(rebuilt, common, (key, values) -> expected.put(Arrays.asList(key), values));
        int expectedCount = expected.size();
        try {
            TableScanner.read(live, common, (key, values) -> compareRow(common, key, values, expected));
        } catch (SQLException e) {
            if (!live.isValid(VALID_SECONDS)) {
                throw e;
            }
            differences.add(new Difference(
                    table.name(),
                    ALL,
                    ALL,
                    "(" + expectedCount + " rows)",
                    "(cannot be read: " + e.getMessage() + ")"));
            return;
        }
        expected.forEach((key, values) -> differences.addAll(RowDiffer.diff(common, key.toArray(), values, null)));
    }

    private void compareRow(
            TableDefinition table, Object[] key, Object[] values, Map<List<Object>, Object[]> expected) {
        rows++;
        differences.addAll(RowDiffer.diff(table, key, expected.remove(Arrays.asList(key)), values));
    }

    /** Reports live engine tables that the ledger does not have. */
    void reportUnknownTables() {
        schemaComparator.reportUnknownTables();
    }

    List<Difference> differences() {
        List<Difference> expectedCount = new ArrayList<>(schemaComparator.differences());
        expectedCount.addAll(differences);
        return expectedCount;
    }

    long rows() {
        return rows;
    }
}

package org.chancery.engine.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.rowimage.TableDefinition;

/** Reports tables and columns that exist only in the ledger's schema or only in the live database. */
final class SchemaComparator {

    private static final String ALL = RowDiffer.ALL;

    private final LiveSchema live;
    private final Set<String> compared = new TreeSet<>();
    private final List<Difference> differences = new ArrayList<>();

    SchemaComparator(LiveSchema live) {
        this.live = live;
    }

    /** Returns the table reduced to the columns on both sides. If a key column is missing, rows cannot be matched. */
    TableDefinition commonColumns(TableDefinition table) {
        compared.add(table.name());
        Set<String> unmatched = new TreeSet<>(live.columns(table.name()));
        if (unmatched.isEmpty()) {
            differences.add(RowDiffer.missingTable(table.name()));
            return new TableDefinition(table.id(), table.name(), List.of(), List.of());
        }
        List<TableDefinition.Column> common = new ArrayList<>();
        for (TableDefinition.Column column : table.columns()) {
            if (unmatched.remove(column.name())) {
                common.add(column);
            } else {
                differences.add(new Difference(table.name(), ALL, column.name(), "(column)", "(no column)"));
            }
        }
        unmatched.forEach(
                column -> differences.add(new Difference(table.name(), ALL, column, "(no column)", "(column)")));
        List<Integer> key = table.key().stream()
                .map(table.columns()::get)
                .map(common::indexOf)
                .filter(index -> index >= 0)
                .toList();
        return new TableDefinition(table.id(), table.name(), common, key);
    }

    /** Reports the live engine tables that were not compared, because the ledger does not have them. */
    void reportUnknownTables() {
        live.tableNames().stream()
                .filter(name -> !compared.contains(name))
                .forEach(name -> differences.add(new Difference(name, ALL, ALL, "(no table)", "(table)")));
    }

    List<Difference> differences() {
        return differences;
    }
}

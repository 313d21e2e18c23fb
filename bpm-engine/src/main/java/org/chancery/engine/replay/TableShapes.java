package org.chancery.engine.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.image.Table;

/** Reports tables and columns that exist only in the ledger's schema or only in the live database. */
final class TableShapes {

    private static final String ALL = CellDifferences.ALL;

    private final LiveTables live;
    private final Set<String> compared = new TreeSet<>();
    private final List<Difference> differences = new ArrayList<>();

    TableShapes(LiveTables live) {
        this.live = live;
    }

    /** Returns the table reduced to the columns on both sides. If a key column is missing, rows cannot be matched. */
    Table common(Table table) {
        compared.add(table.name());
        Set<String> strange = new TreeSet<>(live.columns(table.name()));
        if (strange.isEmpty()) {
            differences.add(CellDifferences.noTable(table.name()));
            return new Table(table.id(), table.name(), List.of(), List.of());
        }
        List<Table.Column> common = new ArrayList<>();
        for (Table.Column column : table.columns()) {
            if (strange.remove(column.name())) {
                common.add(column);
            } else {
                differences.add(new Difference(table.name(), ALL, column.name(), "(column)", "(no column)"));
            }
        }
        strange.forEach(
                column -> differences.add(new Difference(table.name(), ALL, column, "(no column)", "(column)")));
        List<Integer> key = table.key().stream()
                .map(table.columns()::get)
                .map(common::indexOf)
                .filter(index -> index >= 0)
                .toList();
        return new Table(table.id(), table.name(), common, key);
    }

    /** Reports the live engine tables that were not compared, because the ledger does not have them. */
    void strangers() {
        live.names().stream()
                .filter(name -> !compared.contains(name))
                .forEach(name -> differences.add(new Difference(name, ALL, ALL, "(no table)", "(table)")));
    }

    List<Difference> differences() {
        return differences;
    }
}

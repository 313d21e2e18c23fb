package org.chancery.engine.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.rowimage.TableDefinition;

/** Lists the differences between a row according to the ledger and the live row. */
final class RowDiffer {

    /** Wildcard for all columns or all rows. */
    static final String ALL = "*";

    static final String NO_ROW = "(no row)";

    private RowDiffer() {}

    static Difference missingTable(String name) {
        return new Difference(name, ALL, ALL, "(table)", "(no table)");
    }

    /** @param ledger values of all columns, or {@code null} if the ledger has no such row; {@code live} likewise */
    static List<Difference> diff(TableDefinition table, Object[] key, Object[] ledger, Object[] live) {
        if (ledger != null && live != null) {
            return diffCells(table, key, ledger, live);
        }
        return ledger == live
                ? List.of()
                : List.of(new Difference(
                        table.name(), table.formatKey(key), ALL, format(table, ledger), format(table, live)));
    }

    private static List<Difference> diffCells(TableDefinition table, Object[] key, Object[] ledger, Object[] live) {
        List<Difference> differences = new ArrayList<>();
        for (int i = 0; i < ledger.length; i++) {
            if (!Objects.deepEquals(ledger[i], live[i])) {
                differences.add(new Difference(
                        table.name(),
                        table.formatKey(key),
                        table.columns().get(i).name(),
                        table.kind(i).format(ledger[i]),
                        table.kind(i).format(live[i])));
            }
        }
        return differences;
    }

    private static String format(TableDefinition table, Object[] values) {
        if (values == null) {
            return NO_ROW;
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                text.append(text.isEmpty() ? "" : " ")
                        .append(table.columns().get(i).name())
                        .append('=')
                        .append(table.kind(i).format(values[i]));
            }
        }
        return text.toString();
    }
}

package org.chancery.console.audit;

import com.vaadin.flow.component.html.Code;
import java.util.List;
import org.chancery.console.shell.DataTable;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.ledger.TextSanitizer;

/** A table of the cells in which the live database differs from the ledger. */
class AuditDifferenceTable extends DataTable {

    /** More rows are not useful on screen; the audit command lists them all. */
    private static final int MAX_ROWS = 500;

    AuditDifferenceTable(String caption, List<String> columns, List<Difference> differences) {
        super(caption, columns);
        // Make the table focusable: long values make it scroll, and it has no links for the keyboard to reach.
        getElement()
                .setAttribute("tabindex", "0")
                .setAttribute("role", "region")
                .setAttribute("aria-label", caption);
        differences.stream()
                .limit(MAX_ROWS)
                .forEach(cell -> addRow(
                        new Code(cell.table()),
                        new Code(TextSanitizer.sanitize(cell.key())),
                        new Code(cell.column()),
                        new Code(TextSanitizer.sanitize(cell.ledgerValue())),
                        new Code(TextSanitizer.sanitize(cell.liveValue()))));
    }
}

package org.chancery.console.audit;

import com.vaadin.flow.component.html.Code;
import java.util.List;
import org.chancery.console.shell.Rows;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.ledger.Harmless;

/** Cells in which the live database is not what the ledger says. */
class DifferenceRows extends Rows {

    private static final long serialVersionUID = 1;

    /** More rows than this would help nobody on a screen; the command lists all. */
    private static final int SHOWN = 500;

    DifferenceRows(String caption, List<String> columns, List<Difference> differences) {
        super(caption, columns);
        // Long values make the table scroll, and it has no link through which the keyboard could reach it.
        getElement()
                .setAttribute("tabindex", "0")
                .setAttribute("role", "region")
                .setAttribute("aria-label", caption);
        differences.stream()
                .limit(SHOWN)
                .forEach(cell -> row(
                        new Code(cell.table()),
                        new Code(Harmless.of(cell.key())),
                        new Code(cell.column()),
                        new Code(Harmless.of(cell.ledgerValue())),
                        new Code(Harmless.of(cell.liveValue()))));
    }
}

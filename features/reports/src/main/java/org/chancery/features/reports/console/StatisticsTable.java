package org.chancery.features.reports.console;

import java.util.List;
import org.chancery.console.shell.DataTable;

/** A table with a name and its numbers in each row. On narrow screens it scrolls horizontally, also by keyboard. */
class StatisticsTable extends DataTable {

    StatisticsTable(String caption, List<String> columns) {
        super(caption, columns);
        addClassNames("dense", "amounts");
        getElement()
                .setAttribute("tabindex", "0")
                .setAttribute("role", "region")
                .setAttribute("aria-label", caption)
                .setAttribute("data-key", "list");
    }
}

package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableBody;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** An accessible table that is displayed as a list of labelled values on a phone. */
public class DataTable extends Div {

    private final List<String> columns;
    private final NativeTable table = new NativeTable();
    private final NativeTableBody body;

    /** @param caption describes the table for screen readers */
    public DataTable(String caption, List<String> columns) {
        this.columns = List.copyOf(columns);
        addClassName("rows");
        table.setCaptionText(caption);
        NativeTableRow head = table.getHead().addRow();
        for (String column : columns) {
            NativeTableHeaderCell cell = head.addHeaderCell();
            cell.setText(column);
            cell.getElement().setAttribute("scope", "col");
        }
        body = table.addBody();
        add(table);
    }

    /** Creates a table whose caption and column headers are translated from these message keys. */
    public static DataTable translated(String captionKey, String... columnKeys) {
        UnaryOperator<String> translate = UI.getCurrent()::getTranslation;
        return new DataTable(
                translate.apply(captionKey),
                Stream.of(columnKeys).map(translate).toList());
    }

    public NativeTableRow addRow(Component... cells) {
        NativeTableRow row = body.addRow();
        for (int i = 0; i < cells.length; i++) {
            NativeTableCell cell = row.addDataCell();
            cell.getElement().setAttribute("data-label", columns.get(i));
            cell.add(cells[i]);
        }
        return row;
    }

    public void clear() {
        body.removeAllRows();
    }
}

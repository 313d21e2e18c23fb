package org.chancery.console.page;

import com.vaadin.flow.component.Html;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/** Builds the markup of a {@link org.chancery.console.shell.DataTable}, without a component for each cell. */
public final class HtmlTable {

    private static final int MAX_TEXT_LENGTH = 100;

    private final List<String> columns;
    private final Element root = HtmlElements.element("div", "rows");
    private final Element body;

    /** @param caption describes the table for screen readers */
    public HtmlTable(String caption, List<String> columns) {
        this.columns = columns;
        Element table = root.appendElement("table");
        table.appendElement("caption").text(caption);
        Element head = table.appendElement("thead").appendElement("tr");
        columns.forEach(column -> head.appendElement("th").attr("scope", "col").text(column));
        body = table.appendElement("tbody");
    }

    public void addRow(List<? extends Node> cells) {
        Element row = body.appendElement("tr");
        for (int i = 0; i < cells.size(); i++) {
            row.appendElement("td").attr("data-label", columns.get(i)).appendChild(cells.get(i));
        }
    }

    public Element element() {
        return root;
    }

    /** Returns the table for a view of the console. */
    public Html toComponent() {
        return new Html(HtmlPage.toHtml(root));
    }

    /** For a table without links, which a keyboard user could otherwise not scroll. */
    public Html toScrollableComponent() {
        root.attr("tabindex", "0");
        return toComponent();
    }

    /** Shortens a value that another page shows in full. */
    public static String abbreviate(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "…";
    }
}

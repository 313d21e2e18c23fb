package org.chancery.features.registers.console;

import com.vaadin.flow.component.Html;
import java.util.List;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/**
 * Builds the markup of a {@link org.chancery.console.shell.DataTable} as one string. A component for each cell would
 * need several times the heap that the session limits allow for an anonymous page.
 */
final class StaticTable {

    private static final int MAX_TEXT_LENGTH = 100;

    private final List<String> columns;
    private final Element root = new Document("").appendElement("div").addClass("rows");
    private final Element body;

    StaticTable(String caption, List<String> columns) {
        this.columns = columns;
        root.ownerDocument().outputSettings().prettyPrint(false);
        Element table = root.appendElement("table");
        table.appendElement("caption").text(caption);
        Element head = table.appendElement("thead").appendElement("tr");
        columns.forEach(column -> head.appendElement("th").attr("scope", "col").text(column));
        body = table.appendElement("tbody");
    }

    void addRow(List<? extends Node> cells) {
        Element row = body.appendElement("tr");
        for (int i = 0; i < cells.size(); i++) {
            row.appendElement("td").attr("data-label", columns.get(i)).appendChild(cells.get(i));
        }
    }

    Html toComponent() {
        return new Html(root.outerHtml());
    }

    /** For a table without links, which a keyboard user could otherwise not scroll. */
    Html toScrollableComponent() {
        root.attr("tabindex", "0");
        return toComponent();
    }

    static Node text(String text) {
        return new TextNode(text);
    }

    static Node anchor(String url, String text) {
        return new Element("a").attr("href", url).text(text);
    }

    /** Shortens a value that another page shows in full. */
    static String abbreviate(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "…";
    }
}

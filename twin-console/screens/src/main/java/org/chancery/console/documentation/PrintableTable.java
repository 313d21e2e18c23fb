package org.chancery.console.documentation;

import java.util.List;
import org.jsoup.nodes.Element;

/** An HTML table whose header repeats on each page. Cell content is always text, never markup. */
final class PrintableTable {

    private final Element body;

    /** @param widths relative column widths */
    PrintableTable(Element parent, List<String> headers, List<Integer> widths) {
        Element table = parent.appendElement("table");
        Element head = table.appendElement("thead").appendElement("tr");
        int sum = widths.stream().mapToInt(Integer::intValue).sum();
        for (int i = 0; i < headers.size(); i++) {
            head.appendElement("th")
                    .attr("scope", "col")
                    .attr("style", "width:" + 1000 * widths.get(i) / sum / 10.0 + "%")
                    .text(headers.get(i));
        }
        body = table.appendElement("tbody");
    }

    /** Appends a row that starts with these cells. */
    Element addRow(String... cells) {
        Element row = body.appendElement("tr");
        List.of(cells).forEach(cell -> row.appendElement("td").text(cell));
        return row;
    }
}

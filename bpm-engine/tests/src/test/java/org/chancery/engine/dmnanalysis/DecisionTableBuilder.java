package org.chancery.engine.dmnanalysis;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.chancery.engine.api.workbench.ModelCheckService.Result;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Builds DMN files from tables written as text. */
final class DecisionTableBuilder {

    private DecisionTableBuilder() {}

    /**
     * Builds the decision {@code d} with the rules {@code r1}, {@code r2} and so on.
     *
     * @param policy the hit policy, with any aggregation after a colon
     * @param head bar-separated columns, each {@code expression ; type ; allowed values}; the last is the output
     * @param rows bar-separated cells
     */
    static String table(String policy, String head, List<String> rows) {
        String[] hit = policy.split(":");
        StringBuilder xml = new StringBuilder("<decision id='d' name='Fee'><decisionTable hitPolicy='" + hit[0] + "'");
        xml.append(hit.length > 1 ? " aggregation='" + hit[1] + "'>" : ">");
        List<String> columns = split(head, "\\|");
        for (int i = 0; i < columns.size(); i++) {
            List<String> column = split(columns.get(i) + ";;", ";");
            String type = column.get(1).isEmpty() ? "" : " typeRef='" + column.get(1) + "'";
            boolean input = i < columns.size() - 1;
            String allowed =
                    column.get(2).isEmpty() ? "" : text(input ? "inputValues" : "outputValues", "", column.get(2));
            xml.append(
                    input
                            ? "<input id='c" + i + "'>" + text("inputExpression", type, column.get(0)) + allowed
                                    + "</input>"
                            : "<output id='out' name='" + column.get(0) + "'" + type + ">" + allowed + "</output>");
        }
        for (int row = 0; row < rows.size(); row++) {
            List<String> cells = split(rows.get(row), "\\|");
            xml.append("<rule id='r").append(row + 1).append("'>");
            cells.subList(0, cells.size() - 1).forEach(cell -> xml.append(text("inputEntry", "", cell)));
            xml.append(text("outputEntry", "", cells.getLast())).append("</rule>");
        }
        return file(xml + "</decisionTable></decision>");
    }

    static String file(String decisions) {
        return "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='all' name='all' namespace='test'>"
                + decisions + "</definitions>";
    }

    static Result check(String file) {
        try {
            DocumentBuilderFactory xml = DocumentBuilderFactory.newDefaultNSInstance();
            return new DecisionTableChecker()
                    .check(
                            "fee.dmn",
                            xml.newDocumentBuilder()
                                    .parse(new InputSource(new StringReader(file)))
                                    .getDocumentElement());
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new AssertionError(file, e);
        }
    }

    private static String text(String element, String attributes, String feel) {
        return "<" + element + attributes + "><text>" + feel.replace("<", "&lt;") + "</text></" + element + ">";
    }

    private static List<String> split(String line, String separator) {
        return Stream.of(line.split(separator, -1)).map(String::strip).toList();
    }
}

package org.chancery.console.documentation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.console.diagram.DecisionTableViewer;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.model.DecisionModel.Column;
import org.chancery.engine.api.model.DecisionModel.Rule;
import org.jsoup.nodes.Element;

/** Writes a decision into the printable documentation. */
record DecisionSectionWriter(DecisionModel decision, ManualMessages messages) {

    /** More columns do not fit on a page; wider tables get one cell for a rule's inputs and one for its outputs. */
    private static final int MAX_COLUMNS = 12;

    void write(Element chapter) {
        if (!decision.isTable()) {
            chapter.appendElement("p").appendElement("code").text(decision.expression());
            return;
        }
        chapter.appendElement("p")
                .addClass("lead")
                .text(DecisionTableViewer.formatHitPolicy(decision, key -> messages.getOrDefault(key, key)));
        boolean wide = decision.inputs().size() + decision.outputs().size() > MAX_COLUMNS;
        List<String> headers = new ArrayList<>(List.of(label("row")));
        headers.addAll(headers("when", decision.inputs(), wide));
        headers.addAll(headers("then", decision.outputs(), wide));
        List<Integer> widths = new ArrayList<>(List.of(3));
        widths.addAll(Collections.nCopies(
                headers.size() - 1 - (wide ? 1 : decision.outputs().size()), 6));
        widths.addAll(Collections.nCopies(headers.size() - widths.size(), 7));
        headers.add(label("words"));
        widths.add(9);
        PrintableTable table = new PrintableTable(chapter, headers, widths);
        int number = 0;
        for (Rule rule : decision.rules()) {
            List<String> cells = new ArrayList<>(List.of(String.valueOf(++number)));
            cells.addAll(cells(decision.inputs(), rule.inputs(), wide));
            cells.addAll(cells(decision.outputs(), rule.outputs(), wide));
            cells.add(rule.describe(messages.serviceTexts()));
            table.addRow(cells.toArray(String[]::new));
        }
    }

    private List<String> headers(String side, List<Column> columns, boolean wide) {
        return wide
                ? List.of(label(side))
                : columns.stream()
                        .map(column -> messages.message("pair", label(side), column.title(messages.serviceTexts())))
                        .toList();
    }

    private List<String> cells(List<Column> columns, List<String> entries, boolean wide) {
        if (!wide) {
            return IntStream.range(0, columns.size())
                    .mapToObj(i -> i < entries.size() ? formatEntry(columns.get(i), entries.get(i)) : "-")
                    .toList();
        }
        return List.of(IntStream.range(0, Math.min(columns.size(), entries.size()))
                .filter(i -> !formatEntry(columns.get(i), entries.get(i)).equals("-"))
                .mapToObj(i -> messages.message(
                        "pair",
                        ManualMessages.abbreviate(columns.get(i).title(messages.serviceTexts())),
                        formatEntry(columns.get(i), entries.get(i))))
                .collect(Collectors.joining(messages.message("semicolon"))));
    }

    /** Formats a literal with the service's label; any other FEEL expression is printed as written. */
    private String formatEntry(Column column, String feel) {
        if (feel.equals("true") || feel.equals("false")) {
            return messages.message(feel);
        }
        String option = "option." + column.expression() + "." + feel.replaceAll("^\"([^\"]*)\"$", "$1");
        return feel.isEmpty() ? "-" : messages.serviceTexts().getOrDefault(option, feel);
    }

    private String label(String key) {
        return messages.getOrDefault("decision-table." + key, key);
    }
}

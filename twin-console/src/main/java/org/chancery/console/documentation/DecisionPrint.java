package org.chancery.console.documentation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.console.diagram.DecisionTable;
import org.chancery.engine.Decision;
import org.chancery.engine.Decision.Column;
import org.chancery.engine.Decision.Rule;
import org.jsoup.nodes.Element;

/** Writes a decision into the printable documentation. */
record DecisionPrint(Decision decision, Words words) {

    /** More columns do not fit on a page; wider tables get one cell for a rule's inputs and one for its outputs. */
    private static final int MOST_COLUMNS = 12;

    void write(Element chapter) {
        if (!decision.isTable()) {
            chapter.appendElement("p").appendElement("code").text(decision.expression());
            return;
        }
        chapter.appendElement("p").addClass("lead").text(DecisionTable.policy(decision, key -> words.find(key, key)));
        boolean wide = decision.inputs().size() + decision.outputs().size() > MOST_COLUMNS;
        List<String> heads = new ArrayList<>(List.of(word("row")));
        heads.addAll(heads("when", decision.inputs(), wide));
        heads.addAll(heads("then", decision.outputs(), wide));
        List<Integer> widths = new ArrayList<>(List.of(3));
        widths.addAll(Collections.nCopies(
                heads.size() - 1 - (wide ? 1 : decision.outputs().size()), 6));
        widths.addAll(Collections.nCopies(heads.size() - widths.size(), 7));
        heads.add(word("words"));
        widths.add(9);
        Table table = new Table(chapter, heads, widths);
        int number = 0;
        for (Rule rule : decision.rules()) {
            List<String> cells = new ArrayList<>(List.of(String.valueOf(++number)));
            cells.addAll(cells(decision.inputs(), rule.inputs(), wide));
            cells.addAll(cells(decision.outputs(), rule.outputs(), wide));
            cells.add(rule.words(words.own()));
            table.row(cells.toArray(String[]::new));
        }
    }

    private List<String> heads(String side, List<Column> columns, boolean wide) {
        return wide
                ? List.of(word(side))
                : columns.stream()
                        .map(column -> words.say("pair", word(side), column.title(words.own())))
                        .toList();
    }

    private List<String> cells(List<Column> columns, List<String> entries, boolean wide) {
        if (!wide) {
            return IntStream.range(0, columns.size())
                    .mapToObj(i -> i < entries.size() ? entry(columns.get(i), entries.get(i)) : "-")
                    .toList();
        }
        return List.of(IntStream.range(0, Math.min(columns.size(), entries.size()))
                .filter(i -> !entry(columns.get(i), entries.get(i)).equals("-"))
                .mapToObj(i -> words.say(
                        "pair", Words.brief(columns.get(i).title(words.own())), entry(columns.get(i), entries.get(i))))
                .collect(Collectors.joining(words.say("semicolon"))));
    }

    /** Formats a literal with the service's label; any other FEEL expression is printed as written. */
    private String entry(Column column, String feel) {
        if (feel.equals("true") || feel.equals("false")) {
            return words.say(feel);
        }
        String option = "option." + column.expression() + "." + feel.replaceAll("^\"([^\"]*)\"$", "$1");
        return feel.isEmpty() ? "-" : words.own().getOrDefault(option, feel);
    }

    private String word(String key) {
        return words.find("decision-table." + key, key);
    }
}

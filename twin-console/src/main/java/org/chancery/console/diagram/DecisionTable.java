package org.chancery.console.diagram;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.dom.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Decision;

/**
 * Renders a decision as a read-only HTML table. Rows, columns and cells can be highlighted, always with a label as well
 * as a colour. Highlights outside the displayed range are ignored.
 */
public class DecisionTable extends Div {

    /** Larger tables are truncated, with a note. */
    private static final int MOST_CELLS = 10_000;

    private static final long serialVersionUID = 1;
    private static final List<String> POLICIES =
            List.of("UNIQUE", "FIRST", "ANY", "PRIORITY", "COLLECT", "RULE ORDER", "OUTPUT ORDER");
    private static final List<String> AGGREGATIONS = List.of("SUM", "MIN", "MAX", "COUNT");

    /** Green, red, amber and blue. */
    public enum Tone {
        GOOD,
        BAD,
        WARNING,
        NOTE
    }

    private final transient Decision decision;
    private final ArrayList<Element> heads = new ArrayList<>();
    private final ArrayList<Element> rows = new ArrayList<>();

    /** @param texts the service's texts in the user's language */
    public DecisionTable(Decision decision, Map<String, String> texts) {
        this.decision = decision;
        addClassName("decision-table");
        // focusable, so that it can be scrolled horizontally by keyboard
        getElement()
                .setAttribute("role", "group")
                .setAttribute("tabindex", "0")
                .setAttribute("aria-label", decision.title(texts))
                .setAttribute("data-decision", decision.id());
        Element table = child(getElement(), "table", "");
        Element caption = child(table, "caption", "");
        child(caption, "strong", decision.title(texts));
        if (decision.isTable()) {
            child(caption, "span", policy(decision, this::getTranslation));
            head(child(child(table, "thead", ""), "tr", ""), texts);
            body(child(table, "tbody", ""), texts);
        } else {
            child(child(child(table, "tr", ""), "td", ""), "code", decision.expression());
        }
    }

    /** @param rule the rule's id */
    public void markRule(String rule, Tone tone, String word) {
        IntStream.range(0, rows.size())
                .filter(row -> decision.rules().get(row).id().equals(rule))
                .forEach(row -> markRow(row, tone, word));
    }

    /** @param row zero-based index */
    public void markRow(int row, Tone tone, String word) {
        if (row >= 0 && row < rows.size()) {
            rows.get(row).setAttribute("data-tone", name(tone));
            note(rows.get(row).getChild(0), tone, word);
        }
    }

    /** @param column zero-based index; outputs follow inputs */
    public void markColumn(int column, Tone tone, String word) {
        if (column >= 0 && column < heads.size()) {
            note(heads.get(column).setAttribute("data-tone", name(tone)), tone, word);
        }
    }

    /** Highlights a cell, indexed as in {@link #markRow} and {@link #markColumn}. */
    public void markCell(int row, int column, Tone tone, String word) {
        if (row >= 0 && row < rows.size() && column >= 0 && column < heads.size()) {
            note(rows.get(row).getChild(column + 1).setAttribute("data-tone", name(tone)), tone, word);
        }
    }

    /**
     * Describes a table's hit policy.
     *
     * @param words translates a key
     */
    public static String policy(Decision decision, UnaryOperator<String> words) {
        if (!POLICIES.contains(decision.hitPolicy())) {
            return decision.hitPolicy();
        }
        String policy = decision.hitPolicy().equals("COLLECT") && AGGREGATIONS.contains(decision.aggregation())
                ? decision.aggregation()
                : decision.hitPolicy();
        return words.apply(
                "decision-table.policy." + policy.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }

    private void head(Element row, Map<String, String> texts) {
        child(row, "th", getTranslation("decision-table.row")).setAttribute("scope", "col");
        Stream.concat(decision.inputs().stream(), decision.outputs().stream())
                .limit(MOST_CELLS)
                .forEach(column -> {
                    boolean input = heads.size() < decision.inputs().size();
                    Element head = cell(row, "th", heads.size()).setAttribute("scope", "col");
                    child(head, "small", getTranslation(input ? "decision-table.when" : "decision-table.then"));
                    child(head, "span", column.title(texts)).setAttribute("title", column.expression());
                    heads.add(head.setAttribute("data-column", column.id()));
                });
        child(row, "th", getTranslation("decision-table.words")).setAttribute("scope", "col");
    }

    private void body(Element body, Map<String, String> texts) {
        int shown = Math.min(decision.rules().size(), MOST_CELLS / (heads.size() + 2));
        int inputs = decision.inputs().size();
        for (Decision.Rule rule : decision.rules().subList(0, shown)) {
            Element row = child(body, "tr", "").setAttribute("data-rule", rule.id());
            rows.add(row);
            child(child(row, "th", "").setAttribute("scope", "row"), "span", String.valueOf(rows.size()));
            for (int column = 0; column < heads.size(); column++) {
                String entry = column < inputs ? at(rule.inputs(), column) : at(rule.outputs(), column - inputs);
                child(cell(row, "td", column), "code", entry.isEmpty() ? "-" : entry);
            }
            child(row, "td", rule.words(texts)).getClassList().add("decision-words");
        }
        if (shown < decision.rules().size()) {
            child(
                    getElement(),
                    "p",
                    getTranslation("decision-table.cut", shown, decision.rules().size()));
        }
    }

    private Element cell(Element row, String tag, int column) {
        Element cell = child(row, tag, "");
        cell.getClassList().set("decision-then", column == decision.inputs().size());
        return cell;
    }

    private static String at(List<String> entries, int index) {
        return index < entries.size() ? entries.get(index) : "";
    }

    private static void note(Element place, Tone tone, String word) {
        child(place, "span", word)
                .setAttribute("data-tone", name(tone))
                .getClassList()
                .add("decision-mark");
    }

    private static String name(Tone tone) {
        return tone.name().toLowerCase(Locale.ROOT);
    }

    private static Element child(Element parent, String tag, String text) {
        Element child = new Element(tag).setText(text);
        parent.appendChild(child);
        return child;
    }
}

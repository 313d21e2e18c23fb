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
import org.chancery.engine.api.model.DecisionModel;

/**
 * Renders a decision as a read-only HTML table. Rows, columns and cells can be highlighted, always with a label as well
 * as a colour. Highlights outside the displayed range are ignored.
 */
public class DecisionTableViewer extends Div {

    /** Larger tables are truncated, with a note. */
    private static final int MAX_CELLS = 10_000;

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

    private final transient DecisionModel decision;
    private final ArrayList<Element> headers = new ArrayList<>();
    private final ArrayList<Element> rows = new ArrayList<>();

    /** @param texts the service's texts in the user's language */
    public DecisionTableViewer(DecisionModel decision, Map<String, String> texts) {
        this.decision = decision;
        addClassName("decision-table");
        // focusable, so that it can be scrolled horizontally by keyboard
        getElement()
                .setAttribute("role", "group")
                .setAttribute("tabindex", "0")
                .setAttribute("aria-label", decision.title(texts))
                .setAttribute("data-decision", decision.id());
        Element table = appendChild(getElement(), "table", "");
        Element caption = appendChild(table, "caption", "");
        appendChild(caption, "strong", decision.title(texts));
        if (decision.isTable()) {
            appendChild(caption, "span", formatHitPolicy(decision, this::getTranslation));
            renderHeader(appendChild(appendChild(table, "thead", ""), "tr", ""), texts);
            renderBody(appendChild(table, "tbody", ""), texts);
        } else {
            appendChild(appendChild(appendChild(table, "tr", ""), "td", ""), "code", decision.expression());
        }
    }

    /** @param rule the rule's id */
    public void markRule(String rule, Tone tone, String label) {
        IntStream.range(0, rows.size())
                .filter(row -> decision.rules().get(row).id().equals(rule))
                .forEach(row -> markRow(row, tone, label));
    }

    /** @param row zero-based index */
    public void markRow(int row, Tone tone, String label) {
        if (row >= 0 && row < rows.size()) {
            rows.get(row).setAttribute("data-tone", name(tone));
            addLabel(rows.get(row).getChild(0), tone, label);
        }
    }

    /** @param column zero-based index; outputs follow inputs */
    public void markColumn(int column, Tone tone, String label) {
        if (column >= 0 && column < headers.size()) {
            addLabel(headers.get(column).setAttribute("data-tone", name(tone)), tone, label);
        }
    }

    /** Highlights a cell, indexed as in {@link #markRow} and {@link #markColumn}. */
    public void markCell(int row, int column, Tone tone, String label) {
        if (row >= 0 && row < rows.size() && column >= 0 && column < headers.size()) {
            addLabel(rows.get(row).getChild(column + 1).setAttribute("data-tone", name(tone)), tone, label);
        }
    }

    /**
     * Describes a table's hit policy.
     *
     * @param translator translates a key
     */
    public static String formatHitPolicy(DecisionModel decision, UnaryOperator<String> translator) {
        if (!POLICIES.contains(decision.hitPolicy())) {
            return decision.hitPolicy();
        }
        String policy = decision.hitPolicy().equals("COLLECT") && AGGREGATIONS.contains(decision.aggregation())
                ? decision.aggregation()
                : decision.hitPolicy();
        return translator.apply(
                "decision-table.policy." + policy.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }

    private void renderHeader(Element row, Map<String, String> texts) {
        appendChild(row, "th", getTranslation("decision-table.row")).setAttribute("scope", "col");
        Stream.concat(decision.inputs().stream(), decision.outputs().stream())
                .limit(MAX_CELLS)
                .forEach(column -> {
                    boolean input = headers.size() < decision.inputs().size();
                    Element header = cell(row, "th", headers.size()).setAttribute("scope", "col");
                    appendChild(header, "small", getTranslation(input ? "decision-table.when" : "decision-table.then"));
                    appendChild(header, "span", column.title(texts)).setAttribute("title", column.expression());
                    headers.add(header.setAttribute("data-column", column.id()));
                });
        appendChild(row, "th", getTranslation("decision-table.words")).setAttribute("scope", "col");
    }

    private void renderBody(Element body, Map<String, String> texts) {
        int shown = Math.min(decision.rules().size(), MAX_CELLS / (headers.size() + 2));
        int inputs = decision.inputs().size();
        for (DecisionModel.Rule rule : decision.rules().subList(0, shown)) {
            Element row = appendChild(body, "tr", "").setAttribute("data-rule", rule.id());
            rows.add(row);
            appendChild(appendChild(row, "th", "").setAttribute("scope", "row"), "span", String.valueOf(rows.size()));
            for (int column = 0; column < headers.size(); column++) {
                String entry =
                        column < inputs ? entryAt(rule.inputs(), column) : entryAt(rule.outputs(), column - inputs);
                appendChild(cell(row, "td", column), "code", entry.isEmpty() ? "-" : entry);
            }
            appendChild(row, "td", rule.describe(texts)).getClassList().add("decision-words");
        }
        if (shown < decision.rules().size()) {
            appendChild(
                    getElement(),
                    "p",
                    getTranslation("decision-table.cut", shown, decision.rules().size()));
        }
    }

    private Element cell(Element row, String tag, int column) {
        Element cell = appendChild(row, tag, "");
        cell.getClassList().set("decision-then", column == decision.inputs().size());
        return cell;
    }

    private static String entryAt(List<String> entries, int index) {
        return index < entries.size() ? entries.get(index) : "";
    }

    private static void addLabel(Element target, Tone tone, String label) {
        appendChild(target, "span", label)
                .setAttribute("data-tone", name(tone))
                .getClassList()
                .add("decision-mark");
    }

    private static String name(Tone tone) {
        return tone.name().toLowerCase(Locale.ROOT);
    }

    private static Element appendChild(Element parent, String tag, String text) {
        Element child = new Element(tag).setText(text);
        parent.appendChild(child);
        return child;
    }
}

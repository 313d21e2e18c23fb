package org.chancery.console.changes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.diagram.DecisionTable;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.Decision;

/** Shows one revision of a file's decisions, changed ones first, with rows, columns and cells highlighted. */
class MarkedTables extends Div {

    private static final long serialVersionUID = 1;
    private static final int MOST = 20;

    MarkedTables(String dmn, Side side, List<Change> changes) {
        Map<String, Mark> marks = side.marks(changes);
        Set<String> differing = new HashSet<>(marks.keySet());
        changes.forEach(change -> differing.add(decision(side, change)));
        List<Decision> all = Decision.in(dmn);
        for (Decision decision : all.stream()
                .sorted(Comparator.comparing(one -> !differing.contains(one.id())))
                .limit(MOST)
                .toList()) {
            DecisionTable table = new DecisionTable(decision, side.texts());
            Set<List<Integer>> marked = new HashSet<>();
            side.own(changes).stream()
                    .filter(change -> decision(side, change).equals(decision.id()))
                    .forEach(change -> mark(table, side, change, marked));
            Mark mark = marks.get(decision.id());
            if (mark != null) {
                Span word = new Span(getTranslation(mark.key()));
                word.addClassNames("heat-note", "tone-" + mark.code());
                add(word);
            }
            add(table);
        }
        if (all.size() > MOST) {
            add(new Span(getTranslation("changes.cut")));
        }
    }

    private void mark(DecisionTable table, Side side, Change change, Set<List<Integer>> marked) {
        int row = place(side, change, "row", "wasRow");
        int column = place(side, change, "column", "wasColumn");
        boolean cell = change.code().equals("change.cell");
        if (side.earlier() && cell && !change.details().containsKey("wasColumn") // the cell's column is new
                || !marked.add(List.of(row, column))) {
            return;
        }
        Mark mark = Mark.of(change);
        String word = getTranslation(mark.key());
        if (cell) {
            table.markCell(row, column, mark.tone, word);
        } else if (row >= 0) {
            table.markRow(row, mark.tone, word);
        } else {
            table.markColumn(column, mark.tone, word);
        }
    }

    /** Returns the zero-based row or column index, or a negative value if there is none. */
    private static int place(Side side, Change change, String later, String earlier) {
        Object place = change.details().get(side.earlier() && change.details().containsKey(earlier) ? earlier : later);
        return place instanceof Number number ? number.intValue() - 1 : -1;
    }

    private static String decision(Side side, Change change) {
        return String.valueOf(change.details().getOrDefault(side.earlier() ? "wasDecision" : "decision", ""));
    }
}

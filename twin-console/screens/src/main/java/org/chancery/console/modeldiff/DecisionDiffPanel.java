package org.chancery.console.modeldiff;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.diagram.DecisionTableViewer;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.workbench.ModelDiffService.Change;

/** Shows one revision of a file's decisions, changed ones first, with rows, columns and cells highlighted. */
class DecisionDiffPanel extends Div {

    private static final int MAX_DECISIONS = 20;

    DecisionDiffPanel(String dmn, DiffSide side, List<Change> changes) {
        Map<String, DiffMarker> marks = side.marks(changes);
        Set<String> differing = new HashSet<>(marks.keySet());
        changes.forEach(change -> differing.add(decisionId(side, change)));
        List<DecisionModel> all = DecisionModel.parseAll(dmn);
        for (DecisionModel decision : all.stream()
                .sorted(Comparator.comparing(one -> !differing.contains(one.id())))
                .limit(MAX_DECISIONS)
                .toList()) {
            DecisionTableViewer table = new DecisionTableViewer(decision, side.texts());
            Set<List<Integer>> marked = new HashSet<>();
            side.visibleChanges(changes).stream()
                    .filter(change -> decisionId(side, change).equals(decision.id()))
                    .forEach(change -> mark(table, side, change, marked));
            DiffMarker mark = marks.get(decision.id());
            if (mark != null) {
                Span label = new Span(getTranslation(mark.messageKey()));
                label.addClassNames("heat-note", "tone-" + mark.code());
                add(label);
            }
            add(table);
        }
        if (all.size() > MAX_DECISIONS) {
            add(new Span(getTranslation("changes.cut")));
        }
    }

    private void mark(DecisionTableViewer table, DiffSide side, Change change, Set<List<Integer>> marked) {
        int row = index(side, change, "row", "wasRow");
        int column = index(side, change, "column", "wasColumn");
        boolean cell = change.code().equals("change.cell");
        if (side.earlier() && cell && !change.details().containsKey("wasColumn") // the cell's column is new
                || !marked.add(List.of(row, column))) {
            return;
        }
        DiffMarker mark = DiffMarker.of(change);
        String label = getTranslation(mark.messageKey());
        if (cell) {
            table.markCell(row, column, mark.tone, label);
        } else if (row >= 0) {
            table.markRow(row, mark.tone, label);
        } else {
            table.markColumn(column, mark.tone, label);
        }
    }

    /** Returns the zero-based row or column index, or a negative value if there is none. */
    private static int index(DiffSide side, Change change, String newKey, String oldKey) {
        Object position =
                change.details().get(side.earlier() && change.details().containsKey(oldKey) ? oldKey : newKey);
        return position instanceof Number number ? number.intValue() - 1 : -1;
    }

    private static String decisionId(DiffSide side, Change change) {
        return String.valueOf(change.details().getOrDefault(side.earlier() ? "wasDecision" : "decision", ""));
    }
}

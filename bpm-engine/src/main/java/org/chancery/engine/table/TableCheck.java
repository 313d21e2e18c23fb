package org.chancery.engine.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Checks.Verdict;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.w3c.dom.Element;

/**
 * Checks the decisions of one deployment within a shared work budget. Errors are problems that would fail a case or
 * that the engine would silently ignore. A finding identifies the rule if there is one, otherwise the decision. Not
 * thread-safe.
 */
public final class TableCheck {

    /** Bounds the recursion depth, which equals the number of inputs. */
    private static final int MOST_INPUTS = 200;

    private final Effort effort = new Effort();
    private final CellReader cells = new CellReader(effort);

    /**
     * @param file the file name
     * @param definitions the document element
     */
    public Verdict of(String file, Element definitions) {
        List<Finding> errors = new ArrayList<>();
        List<Finding> warnings = new ArrayList<>();
        Requirements requirements = new Requirements(definitions);
        for (Element decision : Dmn.children(definitions, "decision")) {
            Report report = new Report(file, decision, errors, warnings);
            effort.nextTable();
            try {
                requirements.check(decision, effort, report);
                logic(decision, report);
            } catch (Effort.Spent spent) {
                report.warning("", "table.too-large", Map.of());
            }
        }
        return new Verdict(errors, warnings);
    }

    private void logic(Element decision, Report report) {
        TableReader reader = new TableReader(cells, effort, report);
        Optional<Element> table = Dmn.child(decision, "decisionTable");
        String formula = Dmn.child(decision, "literalExpression").map(Dmn::text).orElse("");
        if (table.isPresent()) {
            analyse(reader.read(table.get()), report);
        } else if (formula.isEmpty()) {
            report.error("", "table.no-logic", Map.of());
        } else {
            reader.formula(formula);
        }
    }

    /** Checks for errors first, so they are reported even if the gap search exhausts the budget. */
    private void analyse(Table table, Report report) {
        if (table.inputs().size() > MOST_INPUTS) {
            report.warning("", "table.too-large", Map.of());
            return;
        }
        Space space = new Space(table, effort);
        space.mixed().forEach(column -> report.warning("", "table.mixed", Map.of("column", column.label())));
        boolean known =
                table.allowed().stream().allMatch(cell -> cell instanceof Cell.Blank || cell instanceof Cell.Tests);
        Analysis analysis = new Analysis(table, space, effort, report);
        analysis.overlaps(areIndependent(space.columns(), report) && known);
        analysis.gaps();
        analysis.idleRows();
    }

    /** Columns such as {@code age} and {@code age >= 18} are dependent: not every combination can occur. */
    private boolean areIndependent(List<Column> columns, Report report) {
        Map<List<String>, Column> readers = new HashMap<>();
        for (Column column : columns) {
            Cell expression = cells.expression(column.expression());
            if (expression instanceof Cell.Unread) {
                return false;
            }
            if (expression instanceof Cell.Computed computed) {
                for (List<String> name : computed.names()) {
                    Column other = readers.put(name, column);
                    if (other != null) {
                        report.warning("", "table.dependent", Map.of("column", column.label(), "other", other.label()));
                        return false;
                    }
                }
            }
        }
        return true;
    }
}

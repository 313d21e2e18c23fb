package org.chancery.engine.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.w3c.dom.Element;

/** Parses a decision table and reports cells that are invalid FEEL or do not match their column (DMN 1.3 §8.3). */
final class TableReader {

    private static final Set<String> NOT_RUN = Set.of("PRIORITY", "OUTPUT ORDER");

    private final CellReader cells;
    private final Effort effort;
    private final Report report;

    TableReader(CellReader cells, Effort effort, Report report) {
        this.cells = cells;
        this.effort = effort;
        this.report = report;
    }

    Table read(Element table) {
        String policy = table.hasAttribute("hitPolicy") ? table.getAttribute("hitPolicy") : "UNIQUE";
        if (NOT_RUN.contains(policy)) {
            report.error("", "table.policy", Map.of("policy", policy));
        }
        List<Column> inputs =
                Dmn.children(table, "input").stream().map(Column::input).toList();
        inputs.forEach(input -> formula(input.expression()));
        List<Cell> allowed = inputs.stream().map(this::allowed).toList();
        List<Column> outputs =
                Dmn.children(table, "output").stream().map(this::output).toList();
        List<Cell> results = outputs.stream().map(this::allowed).toList();
        List<Row> rows = new ArrayList<>();
        int number = 0;
        for (Element rule : Dmn.children(table, "rule")) {
            Place row = new Place(rule.getAttribute("id"), ++number);
            List<Element> tests = Dmn.children(rule, "inputEntry");
            List<Element> values = Dmn.children(rule, "outputEntry");
            if (tests.size() != inputs.size() || values.size() != outputs.size()) {
                report.error(row.id(), "table.cells", Map.of("row", number));
                continue;
            }
            rows.add(new Row(
                    row.id(),
                    number,
                    cells(row, tests, inputs, allowed, false),
                    cells(row, values, outputs, results, true)));
        }
        return new Table(policy, table.getAttribute("aggregation"), inputs, allowed, rows);
    }

    /** Checks an input expression or literal expression. */
    void formula(String text) {
        switch (cells.expression(text)) {
            case Cell.NoFeel wrong -> report.error("", "table.formula", Map.of("text", text));
            case Cell.Unread unread -> report.warning("", "table.unread", Map.of("text", text));
            default -> {}
        }
    }

    private record Place(String id, int number) {}

    private Column output(Element output) {
        Column column = Column.output(output);
        if (Dmn.child(output, "defaultOutputEntry").isPresent()) {
            report.error("", "table.default", Map.of("column", column.label()));
        }
        return column;
    }

    private Cell allowed(Column column) {
        Cell allowed = cells.tests(column.allowed());
        if (allowed instanceof Cell.Misread) {
            return new Cell.Blank(); // "true, false" is harmless here: the engine never evaluates allowed values
        }
        if (allowed instanceof Cell.NoFeel || misfit(allowed, column).isPresent()) {
            report.error("", "table.allowed", Map.of("column", column.label(), "text", column.allowed()));
            return new Cell.NoFeel();
        }
        if (allowed instanceof Cell.Computed || allowed instanceof Cell.Unread) {
            report.warning("", "table.unread", Map.of("text", column.allowed()));
        }
        return allowed;
    }

    private List<Cell> cells(
            Place row, List<Element> entries, List<Column> columns, List<Cell> allowed, boolean output) {
        List<Cell> read = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            read.add(cell(row, Dmn.text(entries.get(i)), columns.get(i), allowed.get(i), output));
        }
        return read;
    }

    /** @return the cell; {@link Cell.NoFeel} for a type mismatch, which suppresses further findings */
    private Cell cell(Place row, String text, Column column, Cell allowed, boolean output) {
        Cell cell = output ? cells.expression(text) : cells.tests(text);
        Map<String, Object> details = Map.of(
                "row", row.number(),
                "column", column.label(),
                "text", text,
                "type", column.type(),
                "allowed", column.allowed());
        Optional<Value> misfit = misfit(cell, column).filter(value -> !output || !isReadAsMoment(value, column));
        if (cell instanceof Cell.NoFeel) {
            report.error(row.id(), "table.feel", details);
        } else if (cell instanceof Cell.Misread) {
            report.error(row.id(), "table.misread", details);
        } else if (misfit.isPresent()) {
            boolean day =
                    misfit.get().kind() == Value.Kind.DATE && column.type().equals("date");
            report.error(row.id(), day ? "table.date" : "table.type", details);
            return new Cell.NoFeel();
        } else if (output && column.isWhole() && !cell.constants().allMatch(Value::isWhole)) {
            report.error(row.id(), "table.type", details);
        } else if (namesWhatIsNotAllowed(cell, allowed)) {
            report.error(row.id(), "table.not-allowed", details);
        } else if (cell instanceof Cell.Unread) {
            report.warning(row.id(), "table.unread", details);
        } else if (cell instanceof Cell.Computed && !output) {
            report.warning(row.id(), "table.computed", details);
        }
        return cell;
    }

    private static Optional<Value> misfit(Cell cell, Column column) {
        return column.kind()
                .flatMap(kind ->
                        cell.constants().filter(value -> value.kind() != kind).findFirst());
    }

    private static boolean isReadAsMoment(Value value, Column column) {
        return column.type().equals("date") && value.text().matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d.*");
    }

    /** A comparison may extend beyond the allowed values, but a literal must be one of them. */
    private boolean namesWhatIsNotAllowed(Cell cell, Cell allowed) {
        if (!(cell instanceof Cell.Tests tests && allowed instanceof Cell.Tests among)) {
            return false;
        }
        effort.spend((long) tests.spans().size() * among.spans().size());
        return tests.spans().stream()
                .filter(Cell.Span::listed)
                .map(span -> span.low().orElseThrow())
                .anyMatch(value -> among.negated() == among.spans().stream().anyMatch(span -> span.contains(value)));
    }
}

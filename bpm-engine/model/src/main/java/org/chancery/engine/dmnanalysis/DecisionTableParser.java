package org.chancery.engine.dmnanalysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.expression.DmnDom;
import org.w3c.dom.Element;

/** Parses a decision table and reports cells that are invalid FEEL or do not match their column (DMN 1.3 §8.3). */
final class DecisionTableParser {

    private final FeelCellParser cells;
    private final DmnAnalysisBudget budget;
    private final DecisionFindingCollector report;

    DecisionTableParser(FeelCellParser cells, DmnAnalysisBudget budget, DecisionFindingCollector report) {
        this.cells = cells;
        this.budget = budget;
        this.report = report;
    }

    ParsedDecisionTable parse(Element table) {
        String policy = table.hasAttribute("hitPolicy") ? table.getAttribute("hitPolicy") : "UNIQUE";

        List<DmnColumn> inputs =
                DmnDom.children(table, "input").stream().map(DmnColumn::input).toList();
        inputs.forEach(input -> checkExpression(input.expression()));
        List<ParsedCell> allowed = inputs.stream().map(this::parseAllowedValues).toList();
        List<DmnColumn> outputs =
                DmnDom.children(table, "output").stream().map(DmnColumn::output).toList();
        if (policy.matches("PRIORITY|OUTPUT ORDER")
                && outputs.stream().allMatch(output -> output.allowed().isEmpty())) {
            report.error("", "table.policy", Map.of("policy", policy));
        }
        List<ParsedCell> results =
                outputs.stream().map(this::parseAllowedValues).toList();
        List<ParsedRule> rows = new ArrayList<>();
        int number = 0;
        for (Element rule : DmnDom.children(table, "rule")) {
            RuleRef row = new RuleRef(rule.getAttribute("id"), ++number);
            List<Element> tests = DmnDom.children(rule, "inputEntry");
            List<Element> values = DmnDom.children(rule, "outputEntry");
            if (tests.size() != inputs.size() || values.size() != outputs.size()) {
                report.error(row.id(), "table.cells", Map.of("row", number));
                continue;
            }
            rows.add(new ParsedRule(
                    row.id(),
                    number,
                    parseCells(row, tests, inputs, allowed, false),
                    parseCells(row, values, outputs, results, true)));
        }
        return new ParsedDecisionTable(policy, table.getAttribute("aggregation"), inputs, allowed, rows);
    }

    /** Checks an input expression or literal expression. */
    void checkExpression(String text) {
        switch (cells.parseExpression(text)) {
            case ParsedCell.Invalid invalid -> report.error("", "table.formula", Map.of("text", text));
            case ParsedCell.TooComplex tooComplex -> report.warning("", "table.unread", Map.of("text", text));
            default -> {}
        }
    }

    private record RuleRef(String id, int number) {}

    private ParsedCell parseAllowedValues(DmnColumn column) {
        ParsedCell allowed = cells.parseTests(column.allowed());

        if (allowed instanceof ParsedCell.Invalid
                || findTypeMismatch(allowed, column).isPresent()) {
            report.error("", "table.allowed", Map.of("column", column.label(), "text", column.allowed()));
            return new ParsedCell.Invalid();
        }
        if (allowed instanceof ParsedCell.Computed || allowed instanceof ParsedCell.TooComplex) {
            report.warning("", "table.unread", Map.of("text", column.allowed()));
        }
        return allowed;
    }

    private List<ParsedCell> parseCells(
            RuleRef row, List<Element> entries, List<DmnColumn> columns, List<ParsedCell> allowed, boolean output) {
        List<ParsedCell> parsed = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            parsed.add(parseCell(row, DmnDom.text(entries.get(i)), columns.get(i), allowed.get(i), output));
        }
        return parsed;
    }

    /** @return the cell; {@link ParsedCell.Invalid} for a type mismatch, which suppresses further findings */
    private ParsedCell parseCell(RuleRef row, String text, DmnColumn column, ParsedCell allowed, boolean output) {
        ParsedCell cell = output ? cells.parseExpression(text) : cells.parseTests(text);
        Map<String, Object> details = Map.of(
                "row", row.number(),
                "column", column.label(),
                "text", text,
                "type", column.type(),
                "allowed", column.allowed());
        Optional<FeelConstant> mismatch =
                findTypeMismatch(cell, column).filter(value -> !output || !isDateTimeString(value, column));
        if (cell instanceof ParsedCell.Invalid) {
            report.error(row.id(), "table.feel", details);

        } else if (mismatch.isPresent()) {
            report.error(row.id(), "table.type", details);
            return new ParsedCell.Invalid();
        } else if (output && column.isIntegral() && !cell.constants().allMatch(FeelConstant::isInteger)) {
            report.error(row.id(), "table.type", details);
        } else if (hasDisallowedValue(cell, allowed)) {
            report.error(row.id(), "table.not-allowed", details);
        } else if (cell instanceof ParsedCell.TooComplex) {
            report.warning(row.id(), "table.unread", details);
        } else if (cell instanceof ParsedCell.Computed && !output) {
            report.warning(row.id(), "table.computed", details);
        }
        return cell;
    }

    private static Optional<FeelConstant> findTypeMismatch(ParsedCell cell, DmnColumn column) {
        return cell.constants().filter(value -> !column.accepts(value.kind())).findFirst();
    }

    private static boolean isDateTimeString(FeelConstant value, DmnColumn column) {
        return column.type().equals("date") && value.text().matches("\\d{4}-\\d\\d-\\d\\d(T\\d\\d:\\d\\d:\\d\\d.*)?");
    }

    /** A comparison may extend beyond the allowed values, but a literal must be one of them. */
    private boolean hasDisallowedValue(ParsedCell cell, ParsedCell allowed) {
        if (!(cell instanceof ParsedCell.UnaryTests tests && allowed instanceof ParsedCell.UnaryTests allowedTests)) {
            return false;
        }
        budget.spend((long) tests.intervals().size() * allowedTests.intervals().size());
        return tests.intervals().stream()
                .filter(ParsedCell.Interval::literal)
                .map(interval -> interval.low().orElseThrow())
                .anyMatch(value -> allowedTests.negated()
                        == allowedTests.intervals().stream().anyMatch(interval -> interval.contains(value)));
    }
}

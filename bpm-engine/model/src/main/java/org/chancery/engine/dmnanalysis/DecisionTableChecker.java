package org.chancery.engine.dmnanalysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.workbench.ModelCheckService.Result;
import org.chancery.engine.expression.DmnDom;
import org.chancery.engine.expression.DmnModel;
import org.w3c.dom.Element;

/**
 * Checks the decisions of one deployment within a shared work budget. Errors are problems that would fail a case or
 * that the engine would silently ignore. A finding identifies the rule if there is one, otherwise the decision. Not
 * thread-safe.
 */
public final class DecisionTableChecker {

    /** Bounds the recursion depth, which equals the number of inputs. */
    private static final int MAX_INPUTS = 200;

    private final DmnAnalysisBudget budget = new DmnAnalysisBudget();
    private FeelCellParser cells;

    /**
     * @param file the file name
     * @param definitions the document element
     */
    public Result check(String file, Element definitions) {
        List<Finding> errors = new ArrayList<>();
        List<Finding> warnings = new ArrayList<>();
        cells = new FeelCellParser(DmnModel.newFeelParser(definitions));
        DecisionRequirementsCheck requirements = new DecisionRequirementsCheck(definitions);
        for (Element decision : DmnDom.children(definitions, "decision")) {
            DecisionFindingCollector report = new DecisionFindingCollector(file, decision, errors, warnings);
            budget.nextTable();
            try {
                requirements.check(decision, budget, report);
                checkLogic(decision, report);
            } catch (DmnAnalysisBudget.ExhaustedException exhausted) {
                report.warning("", "table.too-large", Map.of());
            }
        }
        return new Result(errors, warnings);
    }

    private void checkLogic(Element decision, DecisionFindingCollector report) {
        DecisionTableParser parser = new DecisionTableParser(cells, budget, report);
        Optional<Element> table = DmnDom.child(decision, "decisionTable");
        String formula =
                DmnDom.child(decision, "literalExpression").map(DmnDom::text).orElse("");
        if (table.isPresent()) {
            analyse(
                    parser.parse(table.get()),
                    DmnDom.children(table.get(), "output").stream()
                            .flatMap(output -> DmnDom.child(output, "defaultOutputEntry").stream())
                            .anyMatch(entry -> !DmnDom.text(entry).isEmpty()),
                    report);
        } else if (formula.isEmpty()
                && DmnDom.expressions(decision).equals(DmnDom.children(decision, "literalExpression"))) {
            report.error("", "table.no-logic", Map.of());
        } else {
            parser.checkExpression(formula);
        }
    }

    /** Checks for errors first, so they are reported even if the gap search exhausts the budget. */
    private void analyse(ParsedDecisionTable table, boolean hasDefault, DecisionFindingCollector report) {
        if (table.inputs().size() > MAX_INPUTS) {
            report.warning("", "table.too-large", Map.of());
            return;
        }
        DecisionInputSpace space = new DecisionInputSpace(table, budget);
        space.mixedTypeColumns().forEach(column -> report.warning("", "table.mixed", Map.of("column", column.label())));
        boolean known = table.allowed().stream()
                .allMatch(cell -> cell instanceof ParsedCell.Blank || cell instanceof ParsedCell.UnaryTests);
        HitPolicyAnalyzer analyzer = new HitPolicyAnalyzer(table, space, budget, report);
        analyzer.reportOverlaps(areIndependent(space.columns(), report) && known);
        if (!hasDefault) {
            analyzer.reportGaps();
        }
        analyzer.reportRedundantRules();
    }

    /** Columns such as {@code age} and {@code age >= 18} are dependent: not every combination can occur. */
    private boolean areIndependent(List<DmnColumn> columns, DecisionFindingCollector report) {
        Map<List<String>, DmnColumn> readers = new HashMap<>();
        for (DmnColumn column : columns) {
            ParsedCell expression = cells.parseExpression(column.expression());
            if (expression instanceof ParsedCell.TooComplex) {
                return false;
            }
            if (expression instanceof ParsedCell.Computed computed) {
                for (List<String> name : computed.names()) {
                    DmnColumn other = readers.put(name, column);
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

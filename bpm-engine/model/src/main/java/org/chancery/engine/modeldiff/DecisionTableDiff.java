package org.chancery.engine.modeldiff;

import static org.chancery.engine.modeldiff.ModelChangeReporter.COSMETIC;
import static org.chancery.engine.modeldiff.ModelChangeReporter.OUTCOMES;
import static org.chancery.engine.modeldiff.ModelChangeReporter.cosmeticIf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.modeldiff.ModelChangeReporter.ChangeBuilder;

/** Compares two decision tables by column, row and cell. */
final class DecisionTableDiff {

    private static final ModelProperty ANY = new ModelProperty("cell", "", "<inputEntry></>", "-", false);
    private static final String DASH = "<inputEntry><text>-</></>";

    /** One revision of a table. */
    static final class Table {
        private final ModelPart decision;
        private final List<ModelPart> columns = new ArrayList<>();
        private final List<ModelPart> rules;
        private final Map<ModelPart, Integer> numbers = new HashMap<>();

        /** Entries by rule and column, in column order. */
        private final Map<ModelPart, Map<ModelPart, ModelProperty>> cells = new HashMap<>();

        Table(ModelPart decision, List<ModelPart> parts) {
            this.decision = decision;
            Map<String, List<ModelPart>> kinds = parts.stream().collect(Collectors.groupingBy(part -> part.kind));
            rules = kinds.getOrDefault("rule", List.of());
            rules.forEach(rule -> cells.put(rule, new LinkedHashMap<>()));
            for (String kind : List.of("input", "output")) {
                List<ModelPart> ofKind = kinds.getOrDefault(kind, List.of());
                columns.addAll(ofKind);
                rules.forEach(rule -> fillCells(rule, kind + "Entry", ofKind));
            }
            for (List<ModelPart> counted : List.of(columns, rules)) {
                for (int i = 0; i < counted.size(); i++) {
                    numbers.put(counted.get(i), i + 1);
                }
            }
        }

        /** Assigns entries to columns. If the counts differ, the entries remain properties of the rule. */
        private void fillCells(ModelPart rule, String path, List<ModelPart> columns) {
            List<ModelProperty> entries = rule.remove(path);
            if (entries.size() != columns.size()) {
                rule.add("misfit " + path, new ModelProperty("misfit", path, "", "", false));
                entries.forEach(entry -> rule.add(path, entry));
                return;
            }
            for (int i = 0; i < entries.size(); i++) {
                ModelProperty entry = entries.get(i);
                boolean any =
                        entry.canonical().equals(DASH) || entry.canonical().equals(ANY.canonical());
                cells.get(rule).put(columns.get(i), any ? ANY : entry);
            }
        }

        private boolean isOrderSensitive() {
            String policy = decision.get("decisionTable/@hitPolicy");
            return !(policy.isEmpty()
                    || policy.equals("ANY")
                    || policy.equals("COLLECT") && decision.has("decisionTable/@aggregation"));
        }
    }

    private final Table before;
    private final Table after;
    private final ModelChangeReporter reporter;
    private final RevisionMatcher<ModelPart> columns;
    private final RevisionMatcher<ModelPart> rules;

    DecisionTableDiff(Table before, Table after, ModelChangeReporter reporter) {
        this.before = before;
        this.after = after;
        this.reporter = reporter;
        columns = new RevisionMatcher<>(before.columns, after.columns)
                .matchBy(column -> column.id.isEmpty() ? "" : List.of(column.kind, column.id))
                .matchBy(column -> List.of(column.kind, expression(column)));
        rules = new RevisionMatcher<>(before.rules, after.rules)
                .matchBy(rule -> rule.id)
                .matchBy(previous -> earlierCells(previous, ""), current -> laterCells(current, ""))
                .matchBy(previous -> earlierCells(previous, "input"), current -> laterCells(current, "input"))
                .matchBy(rule -> rule.get("description"));
    }

    /** Returns a rule's entries in the columns common to both revisions; an empty kind matches all columns. */
    private Object earlierCells(ModelPart rule, String kind) {
        Map<ModelPart, String> entries = new HashMap<>();
        before.cells.get(rule).forEach((column, entry) -> entries.put(columns.later(column), entry.canonical()));
        entries.keySet().removeIf(column -> column == null || !column.kind.startsWith(kind));
        return entries;
    }

    private Object laterCells(ModelPart rule, String kind) {
        Map<ModelPart, String> entries = new HashMap<>();
        after.cells.get(rule).forEach((column, entry) -> entries.put(column, entry.canonical()));
        entries.keySet().removeIf(column -> columns.earlier(column) == null || !column.kind.startsWith(kind));
        return entries;
    }

    void report() {
        reportColumns();
        rules.removed()
                .forEach(previous -> rowChange(before, previous)
                        .withProperties(entries(before, previous))
                        .report("removed", OUTCOMES));
        rules.added()
                .forEach(current -> rowChange(after, current)
                        .withProperties(entries(after, current))
                        .report("added", OUTCOMES));
        Set<ModelPart> moved = rules.moved(rule -> rule.kind);
        rules.forEachPair((previous, current) -> {
            ChangeBuilder row =
                    rowChange(after, current).withPreviousId(previous.id).with("wasRow", before.numbers.get(previous));
            if (moved.contains(current)) {
                row.report("row-moved", cosmeticIf(!before.isOrderSensitive() && !after.isOrderSensitive()));
            }
            if (!previous.id.equals(current.id)) {
                row.withValues(previous.id, current.id).report("id", COSMETIC);
            }
            after.cells.get(current).forEach((column, entry) -> compareCell(row, previous, column, entry));
            previous.differencesTo(current).forEach(row::report);
        });
    }

    private void compareCell(ChangeBuilder row, ModelPart rule, ModelPart column, ModelProperty current) {
        ModelPart earlier = columns.earlier(column);
        ModelProperty previous = before.cells.get(rule).getOrDefault(earlier, ANY);
        if (!previous.canonical().equals(current.canonical())) {
            ChangeBuilder cell = row.with("name", title(column)).with("column", after.numbers.get(column));
            (earlier == null ? cell : cell.with("wasColumn", before.numbers.get(earlier)))
                    .withValues(previous, current)
                    .report("cell", OUTCOMES);
        }
    }

    private void reportColumns() {
        columns.removed().forEach(previous -> columnChange(before, previous).report("removed", OUTCOMES));
        columns.added()
                .forEach(current -> columnChange(after, current)
                        .withProperties(current.properties())
                        .report("added", OUTCOMES));
        Set<ModelPart> moved = columns.moved(column -> column.kind);
        columns.forEachPair((previous, current) -> {
            ChangeBuilder column = columnChange(after, current)
                    .withPreviousId(previous.id)
                    .with("wasColumn", before.numbers.get(previous));
            if (moved.contains(current)) { // some hit policies rank by output column order
                column.report("column-moved", cosmeticIf(current.kind.equals("input") || !after.isOrderSensitive()));
            }
            if (!previous.id.equals(current.id)) {
                column.withValues(previous.id, current.id).report("id", COSMETIC);
            }
            previous.differencesTo(current).forEach(column::report);
        });
    }

    private List<ModelProperty> entries(Table table, ModelPart rule) {
        List<ModelProperty> entries = new ArrayList<>();
        table.cells.get(rule).forEach((column, entry) -> {
            if (entry != ANY) {
                entries.add(new ModelProperty(
                        column.kind + "-cell", expression(column), entry.canonical(), entry.display(), false));
            }
        });
        entries.addAll(rule.properties());
        return entries;
    }

    private ChangeBuilder rowChange(Table table, ModelPart rule) {
        return changeFor(table, rule).with("row", table.numbers.get(rule));
    }

    private ChangeBuilder columnChange(Table table, ModelPart column) {
        return changeFor(table, column).with("name", title(column)).with("column", table.numbers.get(column));
    }

    private ChangeBuilder changeFor(Table table, ModelPart part) {
        ModelPart decision = table.decision;
        return reporter.forElement(part.id, part.kind)
                .with("decision", after.decision.id)
                .with("wasDecision", before.decision.id)
                .with("table", reporter.names().of("decision." + decision.id, decision.get("@name"), decision.id));
    }

    private ModelDisplayNames.Name title(ModelPart column) {
        return reporter.names()
                .of(new DecisionModel.Column(column.id, column.get("@label"), expression(column), "")::title);
    }

    private static String expression(ModelPart column) {
        return column.get(column.kind.equals("input") ? "inputExpression/text" : "@name");
    }
}

package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.COSMETIC;
import static org.chancery.engine.comparison.Telling.OUTCOMES;
import static org.chancery.engine.comparison.Telling.cosmeticIf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Decision;
import org.chancery.engine.comparison.Telling.About;

/** Compares two decision tables by column, row and cell. */
final class TableChanges {

    private static final Fact ANY = new Fact("cell", "", "<inputEntry></>", "-", false);
    private static final String DASH = "<inputEntry><text>-</></>";

    /** One revision of a table. */
    static final class Table {
        private final Part decision;
        private final List<Part> columns = new ArrayList<>();
        private final List<Part> rules;
        private final Map<Part, Integer> numbers = new HashMap<>();

        /** Entries by rule and column, in column order. */
        private final Map<Part, Map<Part, Fact>> cells = new HashMap<>();

        Table(Part decision, List<Part> parts) {
            this.decision = decision;
            Map<String, List<Part>> kinds = parts.stream().collect(Collectors.groupingBy(part -> part.kind));
            rules = kinds.getOrDefault("rule", List.of());
            rules.forEach(rule -> cells.put(rule, new LinkedHashMap<>()));
            for (String kind : List.of("input", "output")) {
                List<Part> some = kinds.getOrDefault(kind, List.of());
                columns.addAll(some);
                rules.forEach(rule -> fill(rule, kind + "Entry", some));
            }
            for (List<Part> counted : List.of(columns, rules)) {
                for (int i = 0; i < counted.size(); i++) {
                    numbers.put(counted.get(i), i + 1);
                }
            }
        }

        /** Assigns entries to columns. If the counts differ, the entries remain properties of the rule. */
        private void fill(Part rule, String place, List<Part> columns) {
            List<Fact> entries = rule.take(place);
            if (entries.size() != columns.size()) {
                rule.add("misfit " + place, new Fact("misfit", place, "", "", false));
                entries.forEach(entry -> rule.add(place, entry));
                return;
            }
            for (int i = 0; i < entries.size(); i++) {
                Fact entry = entries.get(i);
                boolean any = entry.exact().equals(DASH) || entry.exact().equals(ANY.exact());
                cells.get(rule).put(columns.get(i), any ? ANY : entry);
            }
        }

        private boolean ordersRules() {
            String policy = decision.get("decisionTable/@hitPolicy");
            return !(policy.isEmpty()
                    || policy.equals("ANY")
                    || policy.equals("COLLECT") && decision.has("decisionTable/@aggregation"));
        }
    }

    private final Table before;
    private final Table after;
    private final Telling telling;
    private final Pairs<Part> columns;
    private final Pairs<Part> rules;

    TableChanges(Table before, Table after, Telling telling) {
        this.before = before;
        this.after = after;
        this.telling = telling;
        columns = new Pairs<>(before.columns, after.columns)
                .by(column -> column.id.isEmpty() ? "" : List.of(column.kind, column.id))
                .by(column -> List.of(column.kind, expression(column)));
        rules = new Pairs<>(before.rules, after.rules)
                .by(rule -> rule.id)
                .by(was -> earlierCells(was, ""), is -> laterCells(is, ""))
                .by(was -> earlierCells(was, "input"), is -> laterCells(is, "input"))
                .by(rule -> rule.get("description"));
    }

    /** Returns a rule's entries in the columns common to both revisions; an empty kind matches all columns. */
    private Object earlierCells(Part rule, String kind) {
        Map<Part, String> entries = new HashMap<>();
        before.cells.get(rule).forEach((column, entry) -> entries.put(columns.later(column), entry.exact()));
        entries.keySet().removeIf(column -> column == null || !column.kind.startsWith(kind));
        return entries;
    }

    private Object laterCells(Part rule, String kind) {
        Map<Part, String> entries = new HashMap<>();
        after.cells.get(rule).forEach((column, entry) -> entries.put(column, entry.exact()));
        entries.keySet().removeIf(column -> columns.earlier(column) == null || !column.kind.startsWith(kind));
        return entries;
    }

    void tell() {
        tellColumns();
        rules.removed()
                .forEach(was ->
                        row(before, was).withParticulars(entries(before, was)).tell("removed", OUTCOMES));
        rules.added()
                .forEach(
                        is -> row(after, is).withParticulars(entries(after, is)).tell("added", OUTCOMES));
        Set<Part> moved = rules.moved(rule -> rule.kind);
        rules.each((was, is) -> {
            About row = row(after, is).formerly(was.id).with("wasRow", before.numbers.get(was));
            if (moved.contains(is)) {
                row.tell("row-moved", cosmeticIf(!before.ordersRules() && !after.ordersRules()));
            }
            if (!was.id.equals(is.id)) {
                row.withValues(was.id, is.id).tell("id", COSMETIC);
            }
            after.cells.get(is).forEach((column, entry) -> cell(row, was, column, entry));
            was.differencesTo(is).forEach(row::tell);
        });
    }

    private void cell(About row, Part rule, Part column, Fact is) {
        Part earlier = columns.earlier(column);
        Fact was = before.cells.get(rule).getOrDefault(earlier, ANY);
        if (!was.exact().equals(is.exact())) {
            About cell = row.with("name", title(column)).with("column", after.numbers.get(column));
            (earlier == null ? cell : cell.with("wasColumn", before.numbers.get(earlier)))
                    .withValues(was, is)
                    .tell("cell", OUTCOMES);
        }
    }

    private void tellColumns() {
        columns.removed().forEach(was -> column(before, was).tell("removed", OUTCOMES));
        columns.added()
                .forEach(is -> column(after, is).withParticulars(is.facts()).tell("added", OUTCOMES));
        Set<Part> moved = columns.moved(column -> column.kind);
        columns.each((was, is) -> {
            About column = column(after, is).formerly(was.id).with("wasColumn", before.numbers.get(was));
            if (moved.contains(is)) { // some hit policies rank by output column order
                column.tell("column-moved", cosmeticIf(is.kind.equals("input") || !after.ordersRules()));
            }
            if (!was.id.equals(is.id)) {
                column.withValues(was.id, is.id).tell("id", COSMETIC);
            }
            was.differencesTo(is).forEach(column::tell);
        });
    }

    private List<Fact> entries(Table table, Part rule) {
        List<Fact> entries = new ArrayList<>();
        table.cells.get(rule).forEach((column, entry) -> {
            if (entry != ANY) {
                entries.add(new Fact(column.kind + "-cell", expression(column), entry.exact(), entry.shown(), false));
            }
        });
        entries.addAll(rule.facts());
        return entries;
    }

    private About row(Table table, Part rule) {
        return about(table, rule).with("row", table.numbers.get(rule));
    }

    private About column(Table table, Part column) {
        return about(table, column).with("name", title(column)).with("column", table.numbers.get(column));
    }

    private About about(Table table, Part part) {
        Part decision = table.decision;
        return telling.about(part.id, part.kind)
                .with("decision", after.decision.id)
                .with("wasDecision", before.decision.id)
                .with("table", telling.names().of("decision." + decision.id, decision.get("@name"), decision.id));
    }

    private Names.Name title(Part column) {
        return telling.names().of(new Decision.Column(column.id, column.get("@label"), expression(column), "")::title);
    }

    private static String expression(Part column) {
        return column.get(column.kind.equals("input") ? "inputExpression/text" : "@name");
    }
}

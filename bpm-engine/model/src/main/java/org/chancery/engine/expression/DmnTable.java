package org.chancery.engine.expression;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.kie.dmn.feel.lang.ast.BaseNode;

/**
 * A decision table (DMN 1.5 chapter 8). As in Camunda, a blank output entry gives no output, and the allowed values of
 * a column are not enforced.
 */
record DmnTable(
        String name, String hitPolicy, String aggregation, List<Input> inputs, List<Output> outputs, List<Rule> rules) {

    /**
     * @param name the name in records
     * @param alias the name under which cells can read the value
     */
    record Input(String name, String alias, String type, BaseNode expression) {}

    /** @param priorities the allowed values, highest priority first */
    record Output(String name, String type, List<BaseNode> priorities, Optional<BaseNode> fallback) {}

    /** Blank cells are left out. Conditions are keyed by column index, and results by output name. */
    record Rule(String id, Map<Integer, BaseNode> conditions, Map<String, BaseNode> results) {}

    /** The rules that the hit policy selected, and the rows of the result. */
    record Selection(List<String> rules, List<Map<String, Object>> rows) {}

    private record Hit(String rule, Map<String, Object> row, int[] ranks) {}

    boolean isMultiHit() {
        return hitPolicy.endsWith("ORDER") || hitPolicy.equals("COLLECT") && aggregation.isEmpty();
    }

    /** Returns the nodes that determine which rules are selected. */
    List<BaseNode> conditions() {
        List<BaseNode> nodes = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            int column = i;
            List<BaseNode> cells = rules.stream()
                    .flatMap(rule -> Stream.ofNullable(rule.conditions().get(column)))
                    .toList();
            if (!cells.isEmpty()) {
                nodes.add(inputs.get(i).expression());
                nodes.add(new BoxedNode(name, Set.of(inputs.get(i).alias()), cells, scope -> null));
            }
        }
        outputs.forEach(output -> nodes.addAll(output.priorities()));
        if (outputs.stream().anyMatch(output -> !output.priorities().isEmpty())) {
            rules.forEach(rule -> nodes.addAll(rule.results().values()));
        }
        return nodes;
    }

    BaseNode toNode() {
        List<BaseNode> nodes = conditions();
        inputs.forEach(input -> nodes.add(input.expression()));
        rules.forEach(rule -> nodes.addAll(rule.results().values()));
        outputs.forEach(output -> output.fallback().ifPresent(nodes::add));
        return new BoxedNode(
                name, Set.of(), nodes, scope -> toValue(select(scope).rows()));
    }

    /** Returns the table's value in FEEL (§10.3.2.10). */
    Object toValue(List<Map<String, Object>> rows) {
        List<?> values = outputs.size() > 1
                ? rows
                : rows.stream().map(row -> row.get(outputs.getFirst().name())).toList();
        return isMultiHit() ? values : values.isEmpty() ? null : values.getFirst();
    }

    UnaryTestMatcher matcher(int column, FeelScope scope) {
        return new UnaryTestMatcher(
                inputs.get(column).expression().evaluate(scope),
                inputs.get(column).alias(),
                scope);
    }

    /** Evaluates an input only when a cell tests it, so witnesses need not see the others. */
    Selection select(FeelScope scope) {
        Map<Integer, UnaryTestMatcher> matchers = new HashMap<>();
        List<Hit> hits = new ArrayList<>();
        for (Rule rule : rules) {
            scope.budget.spend(EvaluationBudget.ITEM_UNITS + outputs.size());
            if (rule.conditions().entrySet().stream()
                    .allMatch(cell -> matchers.computeIfAbsent(cell.getKey(), column -> matcher(column, scope))
                            .matchesCell(cell.getValue()))) {
                Map<String, Object> row = new LinkedHashMap<>();
                rule.results().forEach((output, result) -> row.put(output, result.evaluate(scope)));
                hits.add(new Hit(
                        rule.id(),
                        row,
                        outputs.stream()
                                .mapToInt(output -> rank(output, row, scope))
                                .toArray()));
                if (hitPolicy.equals("FIRST")) {
                    break;
                }
            }
        }
        if (hitPolicy.equals("UNIQUE") && hits.size() > 1
                || hitPolicy.equals("ANY")
                        && !hits.stream()
                                .allMatch(hit -> FeelValues.areEqual(
                                        hit.row(), hits.getFirst().row(), scope))) {
            throw FeelExpression.failure("model.hit-policy", name);
        }
        hits.sort(Comparator.comparing(Hit::ranks, Arrays::compare));
        List<Hit> selected = isMultiHit() || !aggregation.isEmpty()
                ? hits
                : hits.stream().limit(1).toList();
        List<Map<String, Object>> rows =
                new ArrayList<>(selected.stream().map(Hit::row).toList());
        if (hits.isEmpty()) {
            rows.add(new LinkedHashMap<>());
            outputs.forEach(output ->
                    output.fallback().ifPresent(value -> rows.getFirst().put(output.name(), value.evaluate(scope))));
        }
        rows.removeIf(Map::isEmpty);
        boolean aggregates = !aggregation.isEmpty() && (rows.isEmpty() ? aggregation.equals("COUNT") : !hits.isEmpty());
        return new Selection(selected.stream().map(Hit::rule).toList(), aggregates ? aggregate(rows, scope) : rows);
    }

    private static int rank(Output output, Map<String, Object> row, FeelScope scope) {
        UnaryTestMatcher matcher = new UnaryTestMatcher(row.get(output.name()), UnaryTestMatcher.INPUT, scope);
        return (int) output.priorities().stream()
                .takeWhile(value -> !matcher.matchesCell(value))
                .count();
    }

    private List<Map<String, Object>> aggregate(List<Map<String, Object>> rows, FeelScope scope) {
        String output = outputs.getFirst().name();
        List<Object> values =
                rows.stream().flatMap(row -> Stream.ofNullable(row.get(output))).toList();
        Object total = scope.budget.step(
                name,
                () -> new FeelFunctions(scope.current()).invoke(aggregation.toLowerCase(Locale.ROOT), List.of(values)));
        return List.of(Collections.singletonMap(output, total));
    }
}

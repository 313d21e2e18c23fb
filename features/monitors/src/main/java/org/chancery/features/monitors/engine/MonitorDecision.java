package org.chancery.features.monitors.engine;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.expression.CompiledDecision;
import org.chancery.features.monitors.MonitorService;

/**
 * A monitor's decision table. Its outputs are constants, so that a deployment can check them all.
 *
 * @param model the SHA-256 of its file
 * @param rows the rows that raise an alert, by id
 */
record MonitorDecision(CompiledDecision table, String model, Map<String, Row> rows) {

    private static final List<String> PRIORITIES = List.of("\"RED\"", "\"YELLOW\"", "\"BLUE\"");
    private static final Pattern WORD = Pattern.compile("\\w+");

    static final Row FAILED = new Row("", MonitorService.FAILED, PRIORITIES.size(), false, Set.of());

    /**
     * @param priority 1 for red, to 3 for blue
     * @param tested the names that its conditions use, which make up its evidence
     */
    record Row(String id, String rule, int priority, boolean opensCase, Set<String> tested) {}

    /** @throws NotPermitted unless the pack has such a table */
    static MonitorDecision find(ModelFiles pack, String id) {
        for (String file : pack.filterBySuffix(".dmn").values()) {
            for (DecisionModel source : DecisionModel.parseAll(file)) {
                if (source.id().equals(id)
                        && source.aggregation().isEmpty()
                        && outputs(source).containsAll(List.of("rule", "priority"))) {
                    CompiledDecision table = CompiledDecision.parseAll(file.getBytes(StandardCharsets.UTF_8))
                            .get(id);
                    Map<String, Row> rows = new HashMap<>();
                    source.rules()
                            .forEach(rule -> parseRow(source, table, rule).ifPresent(row -> rows.put(row.id(), row)));
                    return new MonitorDecision(table, ModelFiles.hash(file), rows);
                }
            }
        }
        throw new NotPermitted("monitor.decision", Map.of("name", id));
    }

    private static List<String> outputs(DecisionModel source) {
        return source.outputs().stream().map(DecisionModel.Column::expression).toList();
    }

    private static Optional<Row> parseRow(DecisionModel source, CompiledDecision table, DecisionModel.Rule row) {
        UnaryOperator<String> output = name -> outputs(source).contains(name)
                ? row.outputs().get(outputs(source).indexOf(name)).strip()
                : "";
        String rule = output.apply("rule");
        if (rule.matches("|null")) {
            return Optional.empty();
        }
        int priority = PRIORITIES.indexOf(output.apply("priority")) + 1;
        if (row.id().isEmpty()
                || !rule.matches("\"[a-z0-9-]{1,64}\"")
                || priority == 0
                || !output.apply("openCase").matches("|true|false")) {
            throw new NotPermitted("monitor.row", Map.of("name", row.id()));
        }
        Set<String> tested = new HashSet<>();
        for (int column = 0; column < source.inputs().size(); column++) {
            String cell = row.inputs().get(column).strip();
            if (!cell.matches("-?")) {
                WORD.matcher(source.inputs().get(column).expression() + " " + cell)
                        .results()
                        .forEach(word -> tested.add(word.group()));
            }
        }
        table.requirements().forEach(required -> tested.addAll(required.variableNames()));
        return Optional.of(new Row(
                row.id(),
                rule.replace("\"", ""),
                priority,
                output.apply("openCase").equals("true"),
                tested));
    }

    /**
     * Returns the matched rows that raise an alert. It asks only for the values that it needs.
     *
     * @throws NotPermitted if the table cannot be evaluated
     */
    List<Row> evaluate(Function<String, Object> values, Instant at, ZoneId zone) {
        return table.evaluate(values, zone, at).rules().stream()
                .map(rows::get)
                .filter(Objects::nonNull)
                .toList();
    }
}

package org.chancery.engine.expression;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.spi.expression.CompiledDecision;
import org.kie.dmn.feel.lang.ast.BaseNode;

/** A decision of a {@link DmnModel}. It fails like a {@link FeelExpression}. Thread-safe. */
public final class DmnDecision implements CompiledDecision {

    /** The input that holds the time at which the decision is recorded. */
    public static final String TIME = "decisionTime";

    private final String id;
    private final String name;
    private final Optional<DmnType> variableType;
    private final BaseNode logic;
    private final Optional<DmnTable> table;
    private final Map<String, BaseNode> functions;
    private final Map<String, DmnType> declaredInputs;
    private final List<String> order;
    private final Map<String, DmnDecision> file;
    private volatile Set<String> variableNames;
    private volatile Set<String> conditionNames;

    /**
     * A value that is recorded as an input: a column of a table, or else a variable.
     *
     * @param value computes it
     */
    public record RecordedInput(String name, Set<String> variableNames, Function<FeelEnvironment, Object> value) {}

    DmnDecision(
            String id,
            String name,
            Optional<DmnType> variableType,
            BaseNode logic,
            Optional<DmnTable> table,
            Map<String, BaseNode> functions,
            Map<String, DmnType> declaredInputs,
            List<String> order,
            Map<String, DmnDecision> file) {
        this.id = id;
        this.name = name;
        this.variableType = variableType;
        this.logic = logic;
        this.table = table;
        this.functions = functions;
        this.declaredInputs = declaredInputs;
        this.order = order;
        this.file = file;
    }

    @Override
    public String id() {
        return id;
    }

    public boolean isTable() {
        return table.isPresent();
    }

    /** Returns whether the result may have several rows. */
    public boolean isMultiHit() {
        return table.filter(DmnTable::isMultiHit).isPresent();
    }

    /** Returns all required decisions in the order of their evaluation, and then this one. */
    public List<DmnDecision> evaluationOrder() {
        return order.stream().map(file::get).toList();
    }

    @Override
    public List<DmnDecision> requirements() {
        return evaluationOrder().subList(0, order.size() - 1);
    }

    @Override
    public Map<String, String> inputs() {
        Map<String, String> inputs = new LinkedHashMap<>();
        for (DmnDecision step : evaluationOrder()) {
            Set<String> provided = new HashSet<>(Set.of(TIME));
            step.requirements().forEach(required -> provided.addAll(required.exportedNames()));
            Map<String, String> types = new HashMap<>();
            step.table.ifPresent(found ->
                    found.inputs().forEach(input -> types.put(input.expression().getText(), input.type())));
            step.declaredInputs.forEach((input, type) -> types.putIfAbsent(input, type.base()));
            step.findNames(List.of(step.logic), false).stream()
                    .filter(input -> !provided.contains(input))
                    .forEach(input -> inputs.merge(
                            input, types.getOrDefault(input, ""), (first, next) -> first.isEmpty() ? next : first));
        }
        return inputs;
    }

    /** Returns the entries of a result row, with the name of their type or an empty string. */
    public Map<String, String> outputs() {
        Map<String, String> outputs = new LinkedHashMap<>();
        table.ifPresentOrElse(
                found -> found.outputs()
                        .forEach(output -> outputs.put(
                                output.name(), found.aggregation().equals("COUNT") ? "number" : output.type())),
                () -> outputs.put(name, variableType.map(DmnType::base).orElse("")));
        return outputs;
    }

    /** Returns the names under which later decisions read the result: the outputs, as in Camunda, and the variable. */
    public Set<String> exportedNames() {
        Set<String> names = new HashSet<>(outputs().keySet());
        if (variableType.isPresent()) {
            names.removeAll(declaredInputs.keySet());
            names.add(name);
        }
        return names;
    }

    @Override
    public Set<String> variableNames() {
        if (variableNames == null) {
            variableNames = findNames(List.of(logic), true);
        }
        return variableNames;
    }

    /** Returns the variables that determine which rules match. */
    public Set<String> conditionNames() {
        if (conditionNames == null) {
            conditionNames = findNames(table.map(DmnTable::conditions).orElse(List.of()), true);
        }
        return conditionNames;
    }

    private Set<String> findNames(List<BaseNode> nodes, boolean inFilters) {
        Set<String> names = new LinkedHashSet<>();
        Stream.concat(nodes.stream(), functions.values().stream())
                .forEach(node -> names.addAll(FeelVariableFinder.find(node, inFilters)));
        names.removeAll(functions.keySet());
        return Collections.unmodifiableSet(names);
    }

    public List<RecordedInput> recordedInputs() {
        if (table.isEmpty()) {
            return variableNames().stream()
                    .map(input -> new RecordedInput(
                            input,
                            Set.of(input),
                            environment -> environment.variables().apply(input)))
                    .toList();
        }
        Set<String> inFunctions = findNames(List.of(), true);
        return table.get().inputs().stream()
                .map(input -> {
                    Set<String> names = FeelVariableFinder.find(input.expression(), true);
                    names.addAll(inFunctions);
                    return new RecordedInput(
                            input.name(),
                            names,
                            environment -> run(
                                    environment,
                                    names,
                                    scope ->
                                            FeelValues.export(input.expression().evaluate(scope), name)));
                })
                .toList();
    }

    /** Returns a test for each cell of a rule; for an unknown rule, one that fails. */
    public List<Predicate<FeelEnvironment>> conditionsOf(String rule) {
        return table.stream()
                .flatMap(found -> found.rules().stream())
                .filter(found -> found.id().equals(rule))
                .findFirst()
                .map(found -> found.conditions().entrySet().stream()
                        .<Predicate<FeelEnvironment>>map(cell -> environment -> run(
                                environment,
                                conditionNames(),
                                scope -> table.get()
                                        .matcher(cell.getKey(), scope)
                                        .matchesCell(cell.getValue())))
                        .toList())
                .orElse(List.of(environment -> false));
    }

    /** Evaluates the decisions of the {@link #evaluationOrder}. */
    public List<DecisionOutcome> evaluateWithRequirements(FeelEnvironment environment, Instant time) {
        Map<DmnDecision, DecisionOutcome> outcomes = new LinkedHashMap<>();
        for (DmnDecision step : evaluationOrder()) {
            Map<String, Object> results = new HashMap<>();
            step.requirements()
                    .forEach(required -> results.putAll(outcomes.get(required).exported()));
            outcomes.put(step, step.evaluate(environment.at(time).with(results)));
        }
        return List.copyOf(outcomes.values());
    }

    /** Evaluates only this decision. The environment provides the time and the results of required decisions. */
    public DecisionOutcome evaluate(FeelEnvironment environment) {
        return run(environment, variableNames(), scope -> {
            DmnTable.Selection selection = table.map(found -> found.select(scope))
                    .orElseGet(() -> new DmnTable.Selection(
                            List.of(), List.of(Collections.singletonMap(name, logic.evaluate(scope)))));
            List<Map<String, Object>> rows = new ArrayList<>();
            for (Map<String, Object> row : selection.rows()) {
                rows.add(new LinkedHashMap<>(row));
                rows.getLast().replaceAll((output, value) -> FeelValues.export(value, name));
            }
            Map<String, Object> outputs = new LinkedHashMap<>();
            Map<String, Object> exported = new HashMap<>();
            for (String output : outputs().keySet()) {
                List<Object> values = rows.stream()
                        .filter(row -> row.containsKey(output))
                        .map(row -> row.get(output))
                        .toList();
                outputs.put(output, isMultiHit() ? values : values.isEmpty() ? null : values.getFirst());
                if (!values.isEmpty()) {
                    exported.put(output, outputs.get(output));
                }
            }
            exported.keySet().retainAll(exportedNames());
            if (table.isPresent() && variableType.isPresent()) {
                exported.put(name, table.get().toValue(rows));
            }
            return new DecisionOutcome(this, environment, selection.rules(), rows, outputs, exported);
        });
    }

    /** @param names the only variables that can be read, so that what is published depends on nothing else */
    private <T> T run(FeelEnvironment environment, Set<String> names, Function<FeelScope, T> evaluation) {
        Function<String, Object> variables =
                variable -> names.contains(variable) ? environment.variables().apply(variable) : null;
        return new FeelEnvironment(variables, environment.zone(), environment.meter()).run(scope -> {
            scope.budget.spend(declaredInputs.size());
            declaredInputs.forEach((input, type) -> {
                if (!type.base().isEmpty() && names.contains(input)) {
                    Object given = scope.budget.step(input, () -> scope.read(input));
                    scope.setValue(input, scope.budget.step(input, () -> type.convert(given, scope)));
                }
            });
            functions.forEach((function, definition) -> scope.setValue(function, definition.evaluate(scope)));
            return evaluation.apply(scope);
        });
    }

    @Override
    public Result evaluate(Function<String, Object> variables, ZoneId zone, Instant time) {
        DecisionOutcome outcome = evaluateWithRequirements(new FeelEnvironment(variables, zone, units -> {}), time)
                .getLast();
        return new Result(outcome.rules(), outcome.rows());
    }
}

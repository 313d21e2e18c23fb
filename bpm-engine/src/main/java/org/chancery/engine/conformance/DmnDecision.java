package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.operaton.bpm.model.dmn.Dmn;
import org.operaton.bpm.model.xml.instance.DomElement;

/**
 * A decision in a DMN file: a table or a literal expression.
 *
 * @param required ids of its required decisions
 * @param hitPolicy the hit policy as written; empty if it is not a table
 * @param aggregation the COLLECT aggregator: SUM, MIN, MAX, COUNT or empty
 * @param literal the literal expression, if any; its result is then the only output
 */
public record DmnDecision(
        String id,
        Set<String> required,
        String hitPolicy,
        String aggregation,
        List<Input> inputs,
        List<Output> outputs,
        List<Row> rows,
        Optional<ModelExpression> literal) {

    /** An input column, with its expression and the label used in records. */
    public record Input(String id, String label, ModelExpression expression, String type) {}

    public record Output(String id, String name) {}

    public record Row(String id, List<ModelExpression> conditions, List<ModelExpression> results) {}

    /** Returns an input's name in records: its label if present and unique, otherwise its id. */
    public String recordedName(Input input) {
        long sameLabel = inputs.stream()
                .filter(other -> other.label().equals(input.label()))
                .count();
        return input.label().isEmpty() || sameLabel > 1 ? input.id() : input.label();
    }

    /** Parses a file and returns its decisions by id. */
    public static Map<String, DmnDecision> read(byte[] dmn) {
        DomElement root = Dmn.readModelFromStream(SchemaLocationGuard.DMN.check(dmn))
                .getDocument()
                .getRootElement();
        Map<String, DmnDecision> decisions = new HashMap<>();
        ModelDom.children(root, "decision")
                .map(DmnDecision::parseDecision)
                .forEach(found -> decisions.put(found.id(), found));
        return decisions;
    }

    private static DmnDecision parseDecision(DomElement decision) {
        Set<String> required = ModelDom.children(decision, "informationRequirement")
                .flatMap(requirement -> ModelDom.children(requirement, "requiredDecision"))
                .map(reference -> ModelDom.attribute(reference, "href").replaceFirst("^#", ""))
                .collect(Collectors.toSet());
        String id = ModelDom.attribute(decision, "id");
        Optional<DomElement> literal = ModelDom.child(decision, "literalExpression");
        if (literal.isPresent()) {
            String name = ModelDom.child(decision, "variable")
                    .map(variable -> ModelDom.attribute(variable, "name"))
                    .orElse("result");
            return new DmnDecision(
                    id,
                    required,
                    "",
                    "",
                    List.of(),
                    List.of(new Output("", name)),
                    List.of(),
                    literal.map(DmnDecision::parseExpression));
        }
        return ModelDom.child(decision, "decisionTable")
                .map(table -> parseTable(id, required, table))
                .orElseGet(
                        () -> new DmnDecision(id, required, "", "", List.of(), List.of(), List.of(), Optional.empty()));
    }

    private static DmnDecision parseTable(String id, Set<String> required, DomElement table) {
        String policy = ModelDom.attribute(table, "hitPolicy");
        return new DmnDecision(
                id,
                required,
                policy.isEmpty() ? "UNIQUE" : policy,
                ModelDom.attribute(table, "aggregation"),
                ModelDom.children(table, "input").map(DmnDecision::parseInput).toList(),
                ModelDom.children(table, "output")
                        .map(output -> new Output(ModelDom.attribute(output, "id"), ModelDom.attribute(output, "name")))
                        .toList(),
                ModelDom.children(table, "rule").map(DmnDecision::parseRow).toList(),
                Optional.empty());
    }

    private static Input parseInput(DomElement input) {
        Optional<DomElement> inputExpression = ModelDom.child(input, "inputExpression");
        return new Input(
                ModelDom.attribute(input, "id"),
                ModelDom.attribute(input, "label"),
                inputExpression.map(DmnDecision::parseExpression).orElseGet(() -> new ModelExpression("", "feel")),
                inputExpression
                        .map(expression -> ModelDom.attribute(expression, "typeRef"))
                        .orElse(""));
    }

    private static Row parseRow(DomElement rule) {
        return new Row(
                ModelDom.attribute(rule, "id"),
                ModelDom.children(rule, "inputEntry")
                        .map(DmnDecision::parseExpression)
                        .toList(),
                ModelDom.children(rule, "outputEntry")
                        .map(DmnDecision::parseExpression)
                        .toList());
    }

    /** Parses an expression. DMN 1.3 defaults to FEEL if no language is given. */
    private static ModelExpression parseExpression(DomElement element) {
        String language = ModelDom.attribute(element, "expressionLanguage");
        return new ModelExpression(
                ModelDom.child(element, "text").map(ModelDom::text).orElse(""), language.isEmpty() ? "feel" : language);
    }
}

package org.chancery.engine.api.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Parses each {@link DecisionModel} in a file of any DMN version. */
final class DecisionModelParser {

    private DecisionModelParser() {}

    /** @return an empty list if the file is unreadable; model validation reports that error */
    static List<DecisionModel> parse(String dmn) {
        return ModelXmlParser.tryParse(dmn).map(DecisionModelParser::parse).orElse(List.of());
    }

    static List<DecisionModel> parse(Element root) {
        return children(root, "decision").stream()
                .map(DecisionModelParser::parseDecision)
                .toList();
    }

    private static DecisionModel parseDecision(Element decision) {
        Optional<Element> table = children(decision, "decisionTable").stream().findFirst();
        return new DecisionModel(
                decision.getAttribute("id"),
                decision.getAttribute("name"),
                table.map(element -> element.getAttribute("hitPolicy"))
                        .map(policy -> policy.isEmpty() ? "UNIQUE" : policy)
                        .orElse(""),
                table.map(element -> element.getAttribute("aggregation")).orElse(""),
                tableChildren(table, "input").stream()
                        .map(DecisionModelParser::parseInput)
                        .toList(),
                tableChildren(table, "output").stream()
                        .map(DecisionModelParser::parseOutput)
                        .toList(),
                tableChildren(table, "rule").stream()
                        .map(DecisionModelParser::parseRule)
                        .toList(),
                String.join("", texts(decision, "literalExpression")));
    }

    private static DecisionModel.Column parseInput(Element input) {
        return new DecisionModel.Column(
                input.getAttribute("id"),
                input.getAttribute("label"),
                String.join("", texts(input, "inputExpression")),
                children(input, "inputExpression").stream()
                        .map(expression -> expression.getAttribute("typeRef"))
                        .collect(Collectors.joining()));
    }

    private static DecisionModel.Column parseOutput(Element output) {
        return new DecisionModel.Column(
                output.getAttribute("id"),
                output.getAttribute("label"),
                output.getAttribute("name"),
                output.getAttribute("typeRef"));
    }

    private static DecisionModel.Rule parseRule(Element rule) {
        return new DecisionModel.Rule(
                rule.getAttribute("id"),
                content(rule, "description"),
                texts(rule, "inputEntry"),
                texts(rule, "outputEntry"));
    }

    private static List<Element> tableChildren(Optional<Element> table, String name) {
        return table.map(element -> children(element, name)).orElse(List.of());
    }

    private static List<String> texts(Element parent, String name) {
        return children(parent, name).stream()
                .map(element -> content(element, "text"))
                .toList();
    }

    private static String content(Element parent, String name) {
        return children(parent, name).stream()
                .map(element -> element.getTextContent().strip())
                .collect(Collectors.joining());
    }

    private static List<Element> children(Element parent, String name) {
        List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && name.equals(child.getLocalName())) {
                found.add(child);
            }
        }
        return found;
    }
}

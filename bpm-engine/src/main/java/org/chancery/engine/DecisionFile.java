package org.chancery.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Parses each {@link Decision} in a file of any DMN version. */
final class DecisionFile {

    private DecisionFile() {}

    /** @return an empty list if the file is unreadable; model validation reports that error */
    static List<Decision> read(String dmn) {
        try {
            return read(ModelXml.parse(dmn.getBytes(StandardCharsets.UTF_8)));
        } catch (SAXException | IOException unreadable) {
            return List.of();
        }
    }

    static List<Decision> read(Element root) {
        return children(root, "decision").stream().map(DecisionFile::decision).toList();
    }

    private static Decision decision(Element decision) {
        Optional<Element> table = children(decision, "decisionTable").stream().findFirst();
        return new Decision(
                decision.getAttribute("id"),
                decision.getAttribute("name"),
                table.map(one -> one.getAttribute("hitPolicy"))
                        .map(policy -> policy.isEmpty() ? "UNIQUE" : policy)
                        .orElse(""),
                table.map(one -> one.getAttribute("aggregation")).orElse(""),
                parts(table, "input").stream().map(DecisionFile::input).toList(),
                parts(table, "output").stream().map(DecisionFile::output).toList(),
                parts(table, "rule").stream().map(DecisionFile::rule).toList(),
                String.join("", texts(decision, "literalExpression")));
    }

    private static Decision.Column input(Element input) {
        return new Decision.Column(
                input.getAttribute("id"),
                input.getAttribute("label"),
                String.join("", texts(input, "inputExpression")),
                children(input, "inputExpression").stream()
                        .map(expression -> expression.getAttribute("typeRef"))
                        .collect(Collectors.joining()));
    }

    private static Decision.Column output(Element output) {
        return new Decision.Column(
                output.getAttribute("id"),
                output.getAttribute("label"),
                output.getAttribute("name"),
                output.getAttribute("typeRef"));
    }

    private static Decision.Rule rule(Element rule) {
        return new Decision.Rule(
                rule.getAttribute("id"),
                content(rule, "description"),
                texts(rule, "inputEntry"),
                texts(rule, "outputEntry"));
    }

    private static List<Element> parts(Optional<Element> table, String name) {
        return table.map(one -> children(one, name)).orElse(List.of());
    }

    private static List<String> texts(Element parent, String name) {
        return children(parent, name).stream().map(one -> content(one, "text")).toList();
    }

    private static String content(Element parent, String name) {
        return children(parent, name).stream()
                .map(one -> one.getTextContent().strip())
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

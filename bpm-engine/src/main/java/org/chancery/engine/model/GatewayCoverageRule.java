package org.chancery.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.DecisionModel;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.dom.BpmnDom;
import org.chancery.engine.model.lint.ConditionCoverage;
import org.chancery.engine.model.lint.ConditionCoverage.StringComparison;
import org.w3c.dom.Element;

/**
 * Requires a gateway without a default flow to cover every result of the form or decision table directly before it.
 * Earlier steps are not checked, because steps in between could change the value.
 */
final class GatewayCoverageRule implements ModelRule {

    private static final Pattern OUTPUT =
            Pattern.compile("decisionResult\\[1]\\.(\\w+)|[$#]\\{decisionResult\\.singleResult\\.(\\w+)}");
    private static final Pattern TEXT = Pattern.compile("\"([^\"\\\\]*+)\"");

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Map<String, DecisionModel> tables = new HashMap<>();
        files.decisions().stream()
                .flatMap(file -> DecisionModel.parseAll(file.root()).stream())
                .forEach(table -> tables.put(table.id(), table));
        PossibleValues possibleValues = new PossibleValues(files, tables, new HashMap<>());
        return files.processes().stream().flatMap(file -> check(file, possibleValues));
    }

    private static Stream<Finding> check(ModelFile file, PossibleValues possibleValues) {
        Map<String, Element> byId = new HashMap<>();
        BpmnDom.walk(file.root()).forEach(element -> byId.putIfAbsent(element.getAttribute("id"), element));
        Map<String, List<Element>> incoming = flows(file, "targetRef");
        Map<String, List<Element>> outgoing = flows(file, "sourceRef");
        return BpmnDom.walk(file.root())
                .filter(element -> BpmnDom.is(element, "exclusiveGateway") || BpmnDom.is(element, "inclusiveGateway"))
                .filter(gateway -> gateway.getAttribute("default").isEmpty() && byId.get(id(gateway)) == gateway)
                .flatMap(gateway -> coveredValues(outgoing.getOrDefault(id(gateway), List.of()))
                        .flatMap(covered -> incoming.getOrDefault(id(gateway), List.of()).stream()
                                .filter(flow -> condition(flow).isEmpty())
                                .map(flow -> flow.getAttribute("sourceRef"))
                                .filter(step -> outgoing.get(step).size() == 1 && byId.containsKey(step))
                                .flatMap(step -> possibleValues.of(byId.get(step), covered.variable()))
                                .filter(value -> !covered.values().contains(value))
                                .findFirst()
                                .map(value -> Map.<String, Object>of("variable", covered.variable(), "value", value)))
                        .map(details -> ModelRule.finding(file, gateway, "model.answer-without-flow", details))
                        .stream());
    }

    private static Optional<StringComparison> coveredValues(List<Element> flows) {
        return ConditionCoverage.asStringComparison(
                flows.stream().map(flow -> condition(flow).orElse("")).toList());
    }

    /** @param cache the values of each requested output, since many steps may use the same large table */
    private record PossibleValues(
            ParsedDeployment files, Map<String, DecisionModel> tables, Map<String, List<String>> cache) {

        /** Returns the strings that a step may assign to a variable; empty if unknown. */
        Stream<String> of(Element step, String variable) {
            Optional<String> mapped = BpmnDom.walk(step)
                    .filter(element -> BpmnDom.isExtension(element, "outputParameter"))
                    .filter(element -> element.getAttribute("name").equals(variable))
                    .map(element -> element.getTextContent().strip())
                    .findFirst();
            DecisionModel table =
                    BpmnDom.extension(step, "decisionRef").map(tables::get).orElse(null);
            if (table == null) {
                return mapped.isPresent() ? Stream.empty() : options(step, variable);
            }
            if (mapped.isPresent()) {
                Matcher output = OUTPUT.matcher(mapped.get());
                List<String> names = table.outputs().stream()
                        .map(DecisionModel.Column::expression)
                        .toList();
                return output.matches()
                        ? results(table, names.indexOf(output.group(output.group(1) == null ? 2 : 1)))
                        : Stream.empty();
            }
            boolean isResultVariable = BpmnDom.extension(step, "resultVariable").equals(Optional.of(variable));
            return isResultVariable ? results(table, 0) : Stream.empty();
        }

        private Stream<String> options(Element step, String variable) {
            return FormReference.of(step)
                    .map(files.forms()::get)
                    .flatMap(form -> form.field(variable))
                    .filter(field -> field.kind() == FormField.Kind.CHOICE && !field.readOnly())
                    .stream()
                    .flatMap(field -> field.options().stream());
        }

        private Stream<String> results(DecisionModel table, int column) {
            return cache.computeIfAbsent(column + " " + table.id(), first -> stringOutputs(table, column)).stream();
        }

        private static List<String> stringOutputs(DecisionModel table, int column) {
            return table.rules().stream()
                    .filter(rule -> column >= 0 && column < rule.outputs().size())
                    .map(rule -> TEXT.matcher(rule.outputs().get(column).strip()))
                    .filter(Matcher::matches)
                    .map(text -> text.group(1))
                    .distinct()
                    .toList();
        }
    }

    private static Map<String, List<Element>> flows(ModelFile file, String end) {
        return BpmnDom.walk(file.root())
                .filter(element -> BpmnDom.is(element, "sequenceFlow"))
                .collect(Collectors.groupingBy(flow -> flow.getAttribute(end)));
    }

    private static Optional<String> condition(Element flow) {
        return BpmnDom.children(flow)
                .filter(element -> BpmnDom.is(element, "conditionExpression"))
                .map(Element::getTextContent)
                .findFirst();
    }

    private static String id(Element element) {
        return element.getAttribute("id");
    }
}

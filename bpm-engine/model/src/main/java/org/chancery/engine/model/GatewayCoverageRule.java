package org.chancery.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.lint.ConditionCoverage;
import org.chancery.engine.spi.form.FormField;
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
        return file.graph().elements().stream()
                .flatMap(element -> file.graph().nodeOf(element).stream())
                .filter(node -> node.is("exclusiveGateway") || node.is("inclusiveGateway"))
                .filter(gateway -> gateway.attribute("default").isEmpty())
                .flatMap(gateway -> findUncovered(gateway, possibleValues).stream()
                        .map(value -> ModelRule.finding(file, gateway.element(), "model.answer-without-flow", value)));
    }

    private static Optional<Map<String, Object>> findUncovered(BpmnNode gateway, PossibleValues possibleValues) {
        List<String> conditions = gateway.outgoing().stream()
                .map(flow -> flow.condition().map(Element::getTextContent).orElse(""))
                .toList();
        return ConditionCoverage.asStringComparison(conditions)
                .flatMap(covered -> gateway.incoming().stream()
                        .filter(flow -> !flow.isConditional())
                        .flatMap(flow -> flow.source().stream())
                        .filter(step -> step.outgoing().size() == 1)
                        .flatMap(step -> possibleValues.of(step.element(), covered.variable()))
                        .filter(value -> !covered.values().contains(value))
                        .findFirst()
                        .map(value -> Map.<String, Object>of("variable", covered.variable(), "value", value)));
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
            return BpmnDom.formKey(step)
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
}

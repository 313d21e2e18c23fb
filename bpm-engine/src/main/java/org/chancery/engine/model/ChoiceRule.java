package org.chancery.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Decision;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.standard.Alternatives;
import org.chancery.engine.model.standard.Alternatives.Among;
import org.w3c.dom.Element;

/**
 * Requires a gateway without a default flow to cover every result of the form or decision table directly before it.
 * Earlier steps are not checked, because steps in between could change the value.
 */
final class ChoiceRule implements Rule {

    private static final Pattern OUTPUT =
            Pattern.compile("decisionResult\\[1]\\.(\\w+)|[$#]\\{decisionResult\\.singleResult\\.(\\w+)}");
    private static final Pattern TEXT = Pattern.compile("\"([^\"\\\\]*+)\"");

    @Override
    public Stream<Finding> check(Files files) {
        Map<String, Decision> tables = new HashMap<>();
        files.decisions().stream()
                .flatMap(file -> Decision.in(file.root()).stream())
                .forEach(table -> tables.put(table.id(), table));
        Answers answers = new Answers(files, tables, new HashMap<>());
        return files.processes().stream().flatMap(file -> check(file, answers));
    }

    private static Stream<Finding> check(ModelFile file, Answers answers) {
        Map<String, Element> byId = new HashMap<>();
        Bpmn.all(file.root()).forEach(at -> byId.putIfAbsent(at.getAttribute("id"), at));
        Map<String, List<Element>> into = flows(file, "targetRef");
        Map<String, List<Element>> outOf = flows(file, "sourceRef");
        return Bpmn.all(file.root())
                .filter(at -> Bpmn.is(at, "exclusiveGateway") || Bpmn.is(at, "inclusiveGateway"))
                .filter(gateway -> gateway.getAttribute("default").isEmpty() && byId.get(id(gateway)) == gateway)
                .flatMap(gateway -> asked(outOf.getOrDefault(id(gateway), List.of()))
                        .flatMap(among -> into.getOrDefault(id(gateway), List.of()).stream()
                                .filter(flow -> condition(flow).isEmpty())
                                .map(flow -> flow.getAttribute("sourceRef"))
                                .filter(step -> outOf.get(step).size() == 1 && byId.containsKey(step))
                                .flatMap(step -> answers.of(byId.get(step), among.variable()))
                                .filter(answer -> !among.texts().contains(answer))
                                .findFirst()
                                .map(answer -> Map.<String, Object>of("variable", among.variable(), "value", answer)))
                        .map(details -> Rule.finding(file, gateway, "model.answer-without-flow", details))
                        .stream());
    }

    private static Optional<Among> asked(List<Element> flows) {
        return Alternatives.among(
                flows.stream().map(flow -> condition(flow).orElse("")).toList());
    }

    /** @param read the values of each requested output, since many steps may use the same large table */
    private record Answers(Files files, Map<String, Decision> tables, Map<String, List<String>> read) {

        /** Returns the strings that a step may assign to a variable; empty if unknown. */
        Stream<String> of(Element step, String variable) {
            Optional<String> mapped = Bpmn.all(step)
                    .filter(at -> Bpmn.isExtension(at, "outputParameter"))
                    .filter(at -> at.getAttribute("name").equals(variable))
                    .map(at -> at.getTextContent().strip())
                    .findFirst();
            Decision table =
                    Bpmn.extension(step, "decisionRef").map(tables::get).orElse(null);
            if (table == null) {
                return mapped.isPresent() ? Stream.empty() : options(step, variable);
            }
            if (mapped.isPresent()) {
                Matcher output = OUTPUT.matcher(mapped.get());
                List<String> names = table.outputs().stream()
                        .map(Decision.Column::expression)
                        .toList();
                return output.matches()
                        ? results(table, names.indexOf(output.group(output.group(1) == null ? 2 : 1)))
                        : Stream.empty();
            }
            boolean whole = Bpmn.extension(step, "resultVariable").equals(Optional.of(variable));
            return whole ? results(table, 0) : Stream.empty();
        }

        private Stream<String> options(Element step, String variable) {
            return FormReference.of(step)
                    .map(files.forms()::get)
                    .flatMap(form -> form.field(variable))
                    .filter(field -> field.kind() == FormField.Kind.CHOICE && !field.readOnly())
                    .stream()
                    .flatMap(field -> field.options().stream());
        }

        private Stream<String> results(Decision table, int column) {
            return read.computeIfAbsent(column + " " + table.id(), first -> texts(table, column)).stream();
        }

        private static List<String> texts(Decision table, int column) {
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
        return Bpmn.all(file.root())
                .filter(at -> Bpmn.is(at, "sequenceFlow"))
                .collect(Collectors.groupingBy(flow -> flow.getAttribute(end)));
    }

    private static Optional<String> condition(Element flow) {
        return Bpmn.children(flow)
                .filter(at -> Bpmn.is(at, "conditionExpression"))
                .map(Element::getTextContent)
                .findFirst();
    }

    private static String id(Element at) {
        return at.getAttribute("id");
    }
}

package org.chancery.engine.conformance;

import static org.chancery.engine.conformance.ModelDom.attribute;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.operaton.bpm.model.xml.instance.DomElement;

/**
 * A variable that the model computes.
 *
 * @param kind as in records: an {@code input} or {@code output} parameter, an expression's {@code result}, or a call
 *     activity's {@code in} or {@code out}
 * @param name the target; empty if all variables are passed
 * @param local for {@code in}, whether only local variables are read; for {@code out}, whether the target is local
 */
record VariableMapping(String kind, String name, boolean local, Source source) {

    static final String INPUT = "input";
    static final String OUTPUT = "output";
    static final String RESULT = "result";
    static final String IN = "in";
    static final String OUT = "out";

    /** Computes the value from the facts that the mapping can read. */
    interface Source {
        ExpressionResult apply(FeelEvaluator feel, EvaluationFacts facts);
    }

    /** Returns an element's mappings. Those of one kind are in the order in which they run. */
    static List<VariableMapping> parseAll(DomElement element) {
        List<VariableMapping> all = new ArrayList<>();
        for (String kind : List.of(INPUT, OUTPUT)) {
            ModelDom.extensions(element, kind + "Parameter")
                    .forEach(parameter -> all.add(
                            new VariableMapping(kind, attribute(parameter, "name"), false, parseValue(parameter))));
        }
        for (String kind : List.of(IN, OUT)) {
            ModelDom.extensions(element, kind)
                    .filter(parameter -> attribute(parameter, "businessKey").isEmpty())
                    .forEach(parameter -> all.add(parseCallParameter(kind, parameter)));
        }
        DomElement task = ModelDom.child(element, "messageEventDefinition").orElse(element);
        String result = ModelDom.resultVariable(task);
        String expression = ModelDom.extension(task, "expression");
        if (!result.isEmpty() && !expression.isEmpty()) {
            all.add(new VariableMapping(RESULT, result, false, expression(expression, "")));
        }
        return List.copyOf(all);
    }

    private static VariableMapping parseCallParameter(String kind, DomElement parameter) {
        String source = attribute(parameter, "source");
        return new VariableMapping(
                kind,
                attribute(parameter, "variables").equals("all") ? "" : attribute(parameter, "target"),
                attribute(parameter, "local").equals("true"),
                source.isEmpty()
                        ? expression(attribute(parameter, "sourceExpression"), "")
                        : (feel, facts) -> facts.read(source));
    }

    private static Source parseValue(DomElement element) {
        var parts = element.getChildElements().stream()
                .map(VariableMapping::parseValue)
                .toList();
        return switch (element.getLocalName()) {
            case "script" -> expression(ModelDom.text(element), attribute(element, "scriptFormat"));
            case "list" -> combine(parts, items -> items);
            case "map" -> combine(parts, VariableMapping::toContext);
            case "entry" ->
                combine(
                        List.of(
                                expression(attribute(element, "key"), ""),
                                parts.isEmpty() ? expression(ModelDom.text(element), "") : parts.getFirst()),
                        pair -> pair);
            default -> parts.isEmpty() ? expression(ModelDom.text(element), "") : parts.getFirst();
        };
    }

    private static Object toContext(List<Object> pairs) {
        Map<Object, Object> context = new HashMap<>();
        pairs.stream().map(pair -> (List<?>) pair).forEach(pair -> context.put(pair.getFirst(), pair.getLast()));
        return context;
    }

    private static Source combine(List<Source> parts, Function<List<Object>, Object> combiner) {
        return (feel, facts) -> {
            List<ExpressionResult> results =
                    parts.stream().map(part -> part.apply(feel, facts)).toList();
            return results.stream()
                    .filter(result -> !result.known())
                    .findFirst()
                    .orElseGet(() -> ExpressionResult.of(combiner.apply(
                            results.stream().map(ExpressionResult::value).toList())));
        };
    }

    private static Source expression(String text, String language) {
        return (feel, facts) ->
                text.isEmpty() ? ExpressionResult.of(null) : feel.evaluate(new ModelExpression(text, language), facts);
    }
}

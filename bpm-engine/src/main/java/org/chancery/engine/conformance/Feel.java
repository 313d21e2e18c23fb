package org.chancery.engine.conformance;

import camundajar.impl.scala.Product;
import camundajar.impl.scala.collection.Iterable;
import camundajar.impl.scala.collection.Iterator;
import camundajar.impl.scala.jdk.javaapi.CollectionConverters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.camunda.feel.api.EvaluationResult;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.camunda.feel.api.ParseResult;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;

/**
 * Evaluates FEEL expressions on public facts, and simple JUEL conditions that translate to FEEL. Recent results are
 * cached, because table rules run the same tests for every case. Expressions outside the
 * {@linkplain PlainFeel supported subset} are treated as an unsupported language. Not thread-safe.
 */
public final class Feel {

    private static final FeelEngineApi ENGINE = FeelEngineBuilder.forJava().build();
    private static final String INPUT = "cellInput";

    /** Capacity of each LRU cache. */
    private static final int REMEMBERED = 10_000;

    /** Maximum length of a value in a cache key, in characters. */
    private static final int SHORT = 100;

    /** A parsed expression, one per text. Compared by identity. */
    private static final class Parsed {
        final ParsedExpression expression;
        final Set<String> names;
        /** The total number of variable references. */
        final int named;

        Parsed(ParsedExpression expression, List<String> names) {
            this.expression = expression;
            this.names = Set.copyOf(names);
            this.named = names.size();
        }
    }

    /** @param values the values of the referenced names that are set */
    private record Question(Parsed asked, Object input, Map<String, Object> values) {}

    private final Map<Question, Truth> answers = new Lately<>(REMEMBERED);
    private final Map<String, Optional<Parsed>> expressions = new Lately<>(REMEMBERED);
    private final Map<String, Optional<Parsed>> tests = new Lately<>(REMEMBERED);

    /** Evaluates an expression from a BPMN model, where the default language is JUEL. */
    public Truth evaluate(Expression expression, Facts facts) {
        if (expression.isFeel()) {
            return evaluate(expression.text(), facts);
        }
        return expression.language().isEmpty() || expression.language().equalsIgnoreCase("juel")
                ? Juel.asFeel(expression.text())
                        .map(text -> evaluate(text, facts))
                        .orElseGet(() -> Truth.unknown("language"))
                : Truth.unknown("language");
    }

    /** Evaluates a FEEL expression. */
    Truth evaluate(String text, Facts facts) {
        Optional<Parsed> parsed = expressions.computeIfAbsent(text, Feel::expression);
        return parsed.map(found -> compute(found, null, facts, values -> ENGINE.evaluate(found.expression, values)))
                .orElseGet(() -> Truth.unknown("language"));
    }

    /** Evaluates a rule's condition on one input (DMN 1.3 chapter 7.3.14, unary tests). */
    Truth test(String text, Object input, Facts facts) {
        if (text.isBlank() || text.equals("-")) {
            return Truth.of(true);
        }
        Optional<Parsed> parsed = tests.computeIfAbsent(text, Feel::unaryTests);
        return parsed.map(found -> compute(
                        found, input, facts, values -> ENGINE.evaluateWithInput(found.expression, input, values)))
                .orElseGet(() -> Truth.unknown("language"));
    }

    /** Returns the names that an expression reads; empty if it is not supported FEEL. */
    Optional<Set<String>> names(String text) {
        return expressions.computeIfAbsent(text, Feel::expression).map(parsed -> parsed.names);
    }

    private interface Computation {
        EvaluationResult with(Map<String, Object> values);
    }

    private Truth compute(Parsed parsed, Object input, Facts facts, Computation computation) {
        Set<String> missing = new HashSet<>(parsed.names);
        missing.removeIf(name -> name.equals(INPUT) || !facts.withheld().test(name));
        if (!missing.isEmpty()) {
            return Truth.missing(missing);
        }
        Question question = new Question(parsed, input, read(parsed, facts));
        if (!PlainFeel.isLight(input)
                || !PlainFeel.areLight(parsed.named, question.values().values())) {
            return Truth.unknown("failed");
        }
        if (!isShort(input) || !question.values().values().stream().allMatch(Feel::isShort)) {
            return compute(computation, question);
        }
        Truth known = answers.get(question);
        if (known == null) {
            known = compute(computation, question);
            answers.put(question, known);
        }
        return known;
    }

    private static Truth compute(Computation computation, Question question) {
        EvaluationResult result = computation.with(question.values());
        return result.isSuccess() && PlainFeel.isLight(result.result())
                ? Truth.of(result.result())
                : Truth.unknown("failed");
    }

    /** Long values are not cached: they rarely repeat, and a log could exhaust memory with them. */
    private static boolean isShort(Object value) {
        return value == null
                || value instanceof Boolean
                || (value instanceof Number || value instanceof String || value instanceof List)
                        && value.toString().length() <= SHORT;
    }

    /** Returns only the values that the expression references. FEEL treats absent ones as null. */
    private static Map<String, Object> read(Parsed parsed, Facts facts) {
        Map<String, Object> values = new HashMap<>();
        for (String name : parsed.names) {
            Object value = facts.values().get(name);
            if (value != null) {
                values.put(name, value);
            }
        }
        return values;
    }

    private static Optional<Parsed> expression(String text) {
        return parsed(text, ENGINE::parseExpression);
    }

    private static Optional<Parsed> unaryTests(String text) {
        return parsed(text, ENGINE::parseUnaryTests);
    }

    private static Optional<Parsed> parsed(String text, Function<String, ParseResult> parser) {
        try {
            return PlainFeel.isShort(text) ? parsed(parser.apply(text)) : Optional.empty();
        } catch (StackOverflowError tooTall) { // far deeper than the supported subset allows
            return Optional.empty();
        }
    }

    private static Optional<Parsed> parsed(ParseResult result) {
        if (!result.isSuccess() || !PlainFeel.is(result.parsedExpression().expression())) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        collect(result.parsedExpression().expression(), names);
        return Optional.of(new Parsed(result.parsedExpression(), names));
    }

    private static void collect(Object part, List<String> names) {
        switch (part) {
            case Ref ref -> {
                List<String> path = CollectionConverters.asJava(ref.names());
                names.add(path.getFirst());
            }
            case Iterable<?> several -> each(several.iterator(), names);
            case Product composed -> each(composed.productIterator(), names);
            default -> {}
        }
    }

    private static void each(Iterator<?> parts, List<String> names) {
        while (parts.hasNext()) {
            collect(parts.next(), names);
        }
    }
}

package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.camunda.feel.api.EvaluationResult;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;

/**
 * Evaluates FEEL expressions on public facts, and simple JUEL conditions that translate to FEEL. Recent results are
 * cached, because table rules run the same tests for every case. Expressions outside the
 * {@linkplain SafeFeelSubset supported subset} are treated as an unsupported language. Not thread-safe.
 */
public final class FeelEvaluator {

    private static final FeelEngineApi ENGINE = FeelEngineBuilder.forJava().build();
    private static final String INPUT = "cellInput";

    /** Capacity of each LRU cache. */
    private static final int CACHE_SIZE = 10_000;

    /** Maximum length of a value in a cache key, in characters. */
    private static final int MAX_CACHED_LENGTH = 100;

    /** A parsed expression, one per text. Compared by identity. */
    private static final class Parsed {
        final ParsedExpression expression;
        final Set<String> names;
        /** The total number of variable references. */
        final int referenceCount;

        Parsed(ParsedExpression expression, List<String> names) {
            this.expression = expression;
            this.names = Set.copyOf(names);
            this.referenceCount = names.size();
        }
    }

    /** @param values the values of the referenced names that are set */
    private record CacheKey(Parsed expression, Object input, Map<String, Object> values) {}

    private final Map<CacheKey, ExpressionResult> results = new LruCache<>(CACHE_SIZE);
    private final Map<String, Optional<Parsed>> expressions = new LruCache<>(CACHE_SIZE);
    private final Map<String, Optional<Parsed>> tests = new LruCache<>(CACHE_SIZE);

    /** Evaluates an expression from a BPMN model, where the default language is JUEL. */
    public ExpressionResult evaluate(ModelExpression expression, EvaluationFacts facts) {
        if (expression.isFeel()) {
            return evaluate(expression.text(), facts);
        }
        return expression.language().isEmpty() || expression.language().equalsIgnoreCase("juel")
                ? JuelToFeelTranslator.translate(expression.text())
                        .map(text -> evaluate(text, facts))
                        .orElseGet(() -> ExpressionResult.unknown("language"))
                : ExpressionResult.unknown("language");
    }

    /** Evaluates a FEEL expression. */
    ExpressionResult evaluate(String text, EvaluationFacts facts) {
        Optional<Parsed> parsed = expressions.computeIfAbsent(text, FeelEvaluator::parseExpression);
        return parsed.map(found -> compute(found, null, facts, values -> ENGINE.evaluate(found.expression, values)))
                .orElseGet(() -> ExpressionResult.unknown("language"));
    }

    /** Evaluates a rule's condition on one input (DMN 1.3 chapter 7.3.14, unary tests). */
    ExpressionResult test(String text, Object input, EvaluationFacts facts) {
        if (text.isBlank() || text.equals("-")) {
            return ExpressionResult.of(true);
        }
        Optional<Parsed> parsed = tests.computeIfAbsent(text, FeelEvaluator::parseUnaryTests);
        return parsed.map(found -> compute(
                        found, input, facts, values -> ENGINE.evaluateWithInput(found.expression, input, values)))
                .orElseGet(() -> ExpressionResult.unknown("language"));
    }

    /** Returns the names that an expression reads; empty if it is not supported FEEL. */
    Optional<Set<String>> names(String text) {
        return expressions.computeIfAbsent(text, FeelEvaluator::parseExpression).map(parsed -> parsed.names);
    }

    private interface Computation {
        EvaluationResult apply(Map<String, Object> values);
    }

    private ExpressionResult compute(Parsed parsed, Object input, EvaluationFacts facts, Computation computation) {
        Set<String> missing = new HashSet<>(parsed.names);
        missing.removeIf(name -> name.equals(INPUT) || !facts.withheld().test(name));
        if (!missing.isEmpty()) {
            return ExpressionResult.missing(missing);
        }
        CacheKey key = new CacheKey(parsed, input, referencedValues(parsed, facts));
        if (!SafeFeelSubset.isWithinSizeLimit(input)
                || !SafeFeelSubset.areWithinSizeLimit(
                        parsed.referenceCount, key.values().values())) {
            return ExpressionResult.unknown("failed");
        }
        if (!isCacheable(input) || !key.values().values().stream().allMatch(FeelEvaluator::isCacheable)) {
            return compute(computation, key);
        }
        ExpressionResult cached = results.get(key);
        if (cached == null) {
            cached = compute(computation, key);
            results.put(key, cached);
        }
        return cached;
    }

    private static ExpressionResult compute(Computation computation, CacheKey key) {
        EvaluationResult result = computation.apply(key.values());
        return result.isSuccess() && SafeFeelSubset.isWithinSizeLimit(result.result())
                ? ExpressionResult.of(result.result())
                : ExpressionResult.unknown("failed");
    }

    /** Long values are not cached: they rarely repeat, and a log could exhaust memory with them. */
    private static boolean isCacheable(Object value) {
        return value == null
                || value instanceof Boolean
                || (value instanceof Number || value instanceof String || value instanceof List)
                        && value.toString().length() <= MAX_CACHED_LENGTH;
    }

    /** Returns only the values that the expression references. FEEL treats absent ones as null. */
    private static Map<String, Object> referencedValues(Parsed parsed, EvaluationFacts facts) {
        Map<String, Object> values = new HashMap<>();
        for (String name : parsed.names) {
            Object value = facts.values().get(name);
            if (value != null) {
                values.put(name, value);
            }
        }
        return values;
    }

    private static Optional<Parsed> parseExpression(String text) {
        return parse(text, BoundedFeelParser.EXPRESSION);
    }

    private static Optional<Parsed> parseUnaryTests(String text) {
        return parse(text, BoundedFeelParser.UNARY_TESTS);
    }

    private static Optional<Parsed> parse(String text, BoundedFeelParser parser) {
        try {
            return Optional.of(text)
                    .filter(SafeFeelSubset::isSafeToParse)
                    .flatMap(parser::parse)
                    .filter(tree -> SafeFeelSubset.isAllowed(tree.root()))
                    .map(tree -> new Parsed(new ParsedExpression(tree.root(), text), referencedNames(tree)));
        } catch (BoundedFeelParser.TooComplexException unsupported) {
            return Optional.empty();
        }
    }

    private static List<String> referencedNames(BoundedFeelParser.SyntaxTree tree) {
        return tree.nodes().stream()
                .filter(Ref.class::isInstance)
                .map(node -> ((Ref) node).names().head())
                .toList();
    }
}

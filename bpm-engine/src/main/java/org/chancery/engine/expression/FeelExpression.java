package org.chancery.engine.expression;

import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.chancery.engine.EngineException;
import org.kie.dmn.feel.lang.ast.BaseNode;

/**
 * A parsed FEEL expression (DMN 1.5 chapter 10). Immutable and thread-safe. Every failure is an
 * {@link EngineException.NotPermitted} with one of the codes below, which quotes the model but never a value.
 */
public final class FeelExpression {

    public static final String INVALID = "model.feel-syntax";
    public static final String FORBIDDEN = "model.feel";
    public static final String TYPE_ERROR = "model.feel-type";
    public static final String TOO_COSTLY = "model.budget-exceeded";

    /** A class of the FEEL library, to find its version. */
    public static final Class<?> LIBRARY = BaseNode.class;

    private static final int MAX_CACHED = 1_000;
    private static final Map<String, FeelExpression> CACHE = new ConcurrentHashMap<>();

    private final BaseNode syntax;
    final BaseNode executable;

    FeelExpression(BaseNode syntax, BaseNode executable) {
        this.syntax = syntax;
        this.executable = executable;
    }

    /** Parses an expression outside a DMN file. Recent results are cached. */
    public static FeelExpression parse(String text) {
        if (CACHE.size() > MAX_CACHED) {
            CACHE.clear();
        }
        return CACHE.computeIfAbsent(text, source -> new FeelParser(Set.of(), name -> null).parseExpression(source));
    }

    /** Returns the library's syntax tree, for analysis only: evaluating it would bypass all limits. */
    public BaseNode syntax() {
        return syntax;
    }

    /** Returns every variable that the expression may read. */
    public Set<String> variableNames() {
        return FeelVariableFinder.find(syntax, true);
    }

    /** Returns the variables outside filters. Inside a filter, a name may also be a field of the items. */
    public Set<String> requiredNames() {
        return FeelVariableFinder.find(syntax, false);
    }

    /** Evaluates the expression within the budget of one evaluation. */
    public Object evaluate(Function<String, Object> variables, ZoneId zone) {
        return evaluate(variables, zone, units -> {});
    }

    /**
     * @param variables returns a case value, or null if the variable is not set; its exceptions propagate
     * @param zone the zone of times without an offset
     * @param meter receives the units spent, even if the evaluation fails
     * @return a case value
     */
    public Object evaluate(Function<String, Object> variables, ZoneId zone, LongConsumer meter) {
        return new FeelEnvironment(variables, zone, meter)
                .run(scope -> FeelValues.export(executable.evaluate(scope), syntax.getText()));
    }

    static EngineException failure(String code, String part) {
        return new EngineException.NotPermitted(code, Map.of("part", part));
    }
}

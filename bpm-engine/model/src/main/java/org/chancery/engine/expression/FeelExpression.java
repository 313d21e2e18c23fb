package org.chancery.engine.expression;

import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.kie.dmn.feel.lang.ast.BaseNode;

/** An expression in the syntax tree of the FEEL library. Immutable and thread-safe. */
public final class FeelExpression implements CompiledExpression {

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

    @Override
    public Set<String> variableNames() {
        return FeelVariableFinder.find(syntax, true);
    }

    @Override
    public Set<String> requiredNames() {
        return FeelVariableFinder.find(syntax, false);
    }

    @Override
    public Object evaluate(Function<String, Object> variables, ZoneId zone) {
        return evaluate(variables, zone, units -> {});
    }

    @Override
    public Object evaluate(Function<String, Object> variables, ZoneId zone, LongConsumer meter) {
        return new FeelEnvironment(variables, zone, meter)
                .run(scope -> FeelValues.export(executable.evaluate(scope), syntax.getText()));
    }

    static EngineException failure(String code, String part) {
        return new EngineException.NotPermitted(code, Map.of("part", part));
    }
}

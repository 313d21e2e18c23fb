package org.chancery.engine.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.script.Bindings;
import javax.script.ScriptEngine;
import javax.script.ScriptEngineFactory;
import javax.script.ScriptEngineManager;
import org.chancery.engine.gate.ExpressionScope;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.scripting.ExecutableScript;
import org.operaton.bpm.engine.impl.scripting.ScriptFactory;
import org.operaton.bpm.engine.impl.scripting.SourceExecutableScript;
import org.operaton.bpm.engine.impl.scripting.engine.DefaultScriptEngineResolver;
import org.operaton.bpm.engine.impl.scripting.engine.OperatonScriptEngineManager;
import org.operaton.bpm.engine.impl.scripting.engine.Resolver;
import org.operaton.bpm.engine.impl.scripting.engine.ResolverFactory;

/** Resolves only the FEEL script engine, regardless of the classpath. */
public final class FeelOnlyScriptEngineResolver extends DefaultScriptEngineResolver {

    /** The only language name that the rules validate. A script under an alias would run unchecked. */
    private static final String FEEL = "feel";

    public FeelOnlyScriptEngineResolver() {
        super(new OperatonScriptEngineManager());
    }

    @Override
    public void addScriptEngineFactory(ScriptEngineFactory factory) {
        throw new ProcessEngineException("No script engine may be added: " + factory.getEngineName());
    }

    @Override
    public ScriptEngineManager getScriptEngineManager() {
        return scriptEngineManager;
    }

    @Override
    public ScriptEngine getScriptEngine(String language, boolean resolveFromCache) {
        if (!FEEL.equals(language)) {
            throw new ProcessEngineException("Scripts in '" + language + "' are not allowed: only FEEL is supported");
        }
        return super.getScriptEngine(language, resolveFromCache);
    }

    /** Allows only inline scripts, which the rules have validated. Scripts from files or expressions are rejected. */
    public static final class InlineScriptFactory extends ScriptFactory {

        private final BoundedFeelEngine feel;

        public InlineScriptFactory(BoundedFeelEngine feel) {
            this.feel = feel;
        }

        /** The resolver has refused other languages by the time that the script is evaluated. */
        @Override
        public ExecutableScript createScriptFromSource(String language, String source) {
            return new SourceExecutableScript(language, source) {
                @Override
                public Object evaluate(ScriptEngine unbounded, VariableScope scope, Bindings variables) {
                    return ExpressionScope.evaluate(scope, source, values -> {
                        Map<String, Object> read = new HashMap<>();
                        scope.getVariableNames().stream()
                                .filter(source::contains)
                                .forEach(name -> read.put(name, values.read(name)));
                        return feel.evaluateScript(source, read);
                    });
                }
            };
        }

        @Override
        public ExecutableScript createScriptFromResource(String language, String resource) {
            throw notInline(resource);
        }

        @Override
        public ExecutableScript createScriptFromResource(String language, Expression resource) {
            throw notInline(resource.getExpressionText());
        }

        @Override
        public ExecutableScript createScriptFromSource(String language, Expression source) {
            throw notInline(source.getExpressionText());
        }

        private static ProcessEngineException notInline(String location) {
            return new ProcessEngineException(
                    "The script in '" + location + "' is not allowed: scripts must be inline");
        }
    }

    /** Exposes only variables to FEEL. Operaton would also expose the execution and its getters. */
    public static final class VariableResolverFactory implements ResolverFactory {
        @Override
        public Resolver createResolver(VariableScope scope) {
            return new Resolver() {
                @Override
                public boolean containsKey(Object key) {
                    return key instanceof String name && scope.hasVariable(name);
                }

                @Override
                public Object get(Object key) {
                    return key instanceof String name ? scope.getVariable(name) : null;
                }

                @Override
                public Set<String> keySet() {
                    return scope.getVariableNames();
                }
            };
        }
    }
}

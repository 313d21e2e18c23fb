package org.chancery.engine.scripting;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.chancery.engine.expression.ExpressionSignature;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.expression.SignatureInference;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.scripting.ExecutableScript;
import org.operaton.bpm.engine.impl.scripting.SourceExecutableScript;
import org.operaton.bpm.engine.impl.scripting.env.ScriptingEnvironment;

/** Evaluates inline FEEL and refuses all other scripts. It never uses a script engine, whatever the classpath has. */
public final class FeelScriptingEnvironment extends ScriptingEnvironment {

    public FeelScriptingEnvironment() {
        super(null, List.of(), null);
    }

    @Override
    public Object execute(ExecutableScript script, VariableScope variables) {
        if (!(script instanceof SourceExecutableScript inline
                && script.getLanguage().equals("feel"))) {
            throw new ProcessEngineException(
                    "Scripts in '" + script.getLanguage() + "' are not allowed: only FEEL is supported");
        }
        String source = inline.getScriptSource();
        return ExpressionScope.evaluate(variables, source, scope -> evaluate(source, scope));
    }

    /** An unset variable is null only if the expression expects that. */
    private static Object evaluate(String source, ExpressionScope scope) {
        Map<String, ExpressionSignature.Input> inputs =
                SignatureInference.ofFeel(source).inputs();
        Function<String, Object> variables = name -> {
            if (inputs.containsKey(name) && !inputs.get(name).mayBeUnset()) {
                scope.requireSet(name, source);
            }
            return scope.read(name);
        };
        return FeelExpression.parse(source).evaluate(variables, OfficeZone.current(), CommandBudget.FEEL::spend);
    }
}

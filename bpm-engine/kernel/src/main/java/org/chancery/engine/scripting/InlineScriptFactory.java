package org.chancery.engine.scripting;

import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.impl.scripting.ExecutableScript;
import org.operaton.bpm.engine.impl.scripting.ScriptFactory;

/** Allows only inline scripts, which the rules have validated. Scripts from files or expressions are rejected. */
public final class InlineScriptFactory extends ScriptFactory {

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
        return new ProcessEngineException("The script in '" + location + "' is not allowed: scripts must be inline");
    }
}

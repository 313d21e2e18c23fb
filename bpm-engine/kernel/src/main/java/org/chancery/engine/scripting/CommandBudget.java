package org.chancery.engine.scripting;

import java.util.Map;
import java.util.WeakHashMap;
import org.chancery.engine.api.EngineException;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/** Limits how much of a resource a model may use within one engine command (I10). Thread-safe. */
public final class CommandBudget {

    /** For all FEEL of a command, since a model can evaluate any number of expressions and decisions. */
    public static final CommandBudget FEEL = new CommandBudget(50_000_000);

    private final long limit;
    private final ThreadLocal<Map<CommandContext, Long>> spent = ThreadLocal.withInitial(WeakHashMap::new);

    public CommandBudget(long limit) {
        this.limit = limit;
    }

    /**
     * Charges the command that runs on this thread, if any.
     *
     * @throws EngineException.NotPermitted if it has exceeded the limit
     */
    public void spend(long units) {
        CommandContext command = Context.getCommandContext();
        if (command != null && spent.get().merge(command, units, Long::sum) > limit) {
            throw new EngineException.NotPermitted("model.budget-exceeded", Map.of());
        }
    }
}

package org.chancery.engine.gate;

import java.util.Map;
import java.util.WeakHashMap;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;

/**
 * Stops a model that loops inside one transaction (I10). Every step, instance and variable change needs an id, and stays
 * in memory until the transaction ends. Thread-safe.
 */
final class CommandStepLimiter implements IdGenerator {

    /** A complete business registration needs fewer than a thousand. */
    private static final int MAX_IDS = 50_000;

    private final IdGenerator delegate;
    private final ThreadLocal<Map<CommandContext, Integer>> issued = ThreadLocal.withInitial(WeakHashMap::new);

    CommandStepLimiter(IdGenerator delegate) {
        this.delegate = delegate;
    }

    @Override
    public String getNextId() {
        CommandContext command = Context.getCommandContext();
        if (command != null && issued.get().merge(command, 1, Integer::sum) > MAX_IDS) {
            throw new EngineException.NotPermitted("model.budget-exceeded", Map.of());
        }
        return delegate.getNextId();
    }
}

package org.chancery.engine.gate;

import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** What stands above the engine may refuse a modification or migration: it adds a session of this type to the engine. */
public interface InterventionGuard extends Session {

    /** Called before anything is changed; throws to refuse. */
    void intervenes(ExecutionEntity process);

    /** Asks the running command's guard, if its engine has one. */
    static void ask(ExecutionEntity process) {
        if (Context.getProcessEngineConfiguration().getSessionFactories().containsKey(InterventionGuard.class)) {
            Context.getCommandContext().getSession(InterventionGuard.class).intervenes(process);
        }
    }
}

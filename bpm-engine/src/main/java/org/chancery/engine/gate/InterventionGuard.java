package org.chancery.engine.gate;

import java.util.Optional;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;

/** What stands above the engine may refuse acts that no listener hears of: it adds a session of this type to the engine. */
public interface InterventionGuard extends Session {

    /** A process is about to be modified or migrated; throws to refuse. */
    void intervenes(ExecutionEntity process);

    /** A worker is about to lock this task or to report on it; throws to refuse. */
    void works(ExternalTaskEntity task);

    /** The running command's guard, if its engine has one. */
    static Optional<InterventionGuard> current() {
        return Context.getProcessEngineConfiguration().getSessionFactories().containsKey(InterventionGuard.class)
                ? Optional.of(Context.getCommandContext().getSession(InterventionGuard.class))
                : Optional.empty();
    }

    /** Asks that guard whether a process may be changed by hand. */
    static void ask(ExecutionEntity process) {
        current().ifPresent(guard -> guard.intervenes(process));
    }
}

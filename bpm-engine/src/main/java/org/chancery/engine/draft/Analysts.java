package org.chancery.engine.draft;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.NotPermitted;

/** Authorises access to the workbench. */
public final class Analysts {

    private Analysts() {}

    /** @throws NotPermitted unless the actor is an analyst or an administrator */
    public static void mayWrite(Actor actor) {
        if (!actor.is(Role.ANALYST) && !actor.is(Role.ADMINISTRATOR)) {
            throw new NotPermitted("workbench.analysts-only", Map.of());
        }
    }

    /** @throws NotPermitted unless the actor may write, or is an auditor */
    public static void mayRead(Actor actor) {
        if (!actor.is(Role.AUDITOR)) {
            mayWrite(actor);
        }
    }
}

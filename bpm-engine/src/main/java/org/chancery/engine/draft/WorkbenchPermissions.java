package org.chancery.engine.draft;

import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.NotPermitted;

/** Authorises access to the workbench. */
public final class WorkbenchPermissions {

    private WorkbenchPermissions() {}

    /** @throws NotPermitted unless the actor is an analyst or an administrator */
    public static void requireWriteAccess(Actor actor) {
        actor.requireRole("workbench.analysts-only", Role.ANALYST, Role.ADMINISTRATOR);
    }

    /** @throws NotPermitted unless the actor may write, or is an auditor */
    public static void requireReadAccess(Actor actor) {
        if (!actor.hasRole(Role.AUDITOR)) {
            requireWriteAccess(actor);
        }
    }
}

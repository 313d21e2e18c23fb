package org.chancery.engine.draft;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ApprovalPolicy;

/** Authorises access to the workbench. */
public final class WorkbenchPermissions {

    /** Users who may edit drafts may also approve the releases of others. */
    public static final ApprovalPolicy APPROVAL = new ApprovalPolicy(
            List.of(Role.ADMINISTRATOR, Role.ANALYST), "workbench.analysts-only", "release.same-person");

    private WorkbenchPermissions() {}

    /** @throws NotPermitted unless the actor may write, or is an auditor */
    public static void requireReadAccess(Actor actor) {
        if (!actor.hasRole(Role.AUDITOR)) {
            APPROVAL.requireRole(actor);
        }
    }
}

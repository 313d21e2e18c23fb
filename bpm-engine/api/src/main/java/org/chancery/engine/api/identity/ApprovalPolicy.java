package org.chancery.engine.api.identity;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.NotPermitted;

/**
 * The four-eyes rule for a decision outside a process model (I7): who may decide, and that they must not have proposed
 * it. Each kind of decision stores and records its own proposals, because witnesses check those records.
 *
 * @param roles the roles that may decide; a user who has several acts in the first
 * @param roleCode the error code for a user who has none of the roles
 * @param samePersonCode the error code for a user who decides on their own proposal
 */
public record ApprovalPolicy(List<Role> roles, String roleCode, String samePersonCode) {

    /** Recording a deviation, in one case or in a batch. A user with both roles acts as an auditor. */
    public static final ApprovalPolicy DEVIATION = new ApprovalPolicy(
            List.of(Role.AUDITOR, Role.ADMINISTRATOR), "deviation.not-authorised", "deviation.same-person");

    /**
     * Returns the role in which the user acts.
     *
     * @throws NotPermitted if the user has none of the roles
     */
    public Role requireRole(Actor actor) {
        return actor.requireRole(roleCode, roles.toArray(Role[]::new));
    }

    /** Compares person ids. A user has one id for all sign-in methods (ADR 0034). */
    public boolean isSecondPerson(Actor actor, String proposer) {
        return !proposer.equals(actor.personId());
    }

    /** @throws NotPermitted if the user is the proposer */
    public void requireSecondPerson(Actor actor, String proposer) {
        if (!isSecondPerson(actor, proposer)) {
            throw new NotPermitted(samePersonCode, Map.of());
        }
    }
}

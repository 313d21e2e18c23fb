package org.chancery.engine.statistics;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.Duty;

/**
 * Of what a person may have figures.
 *
 * @param departments to which it is confined, unless it is the {@code whole}
 */
record Reach(boolean whole, List<String> departments) {

    static Reach of(Actor actor) {
        if (actor.is(Role.ANALYST) || actor.is(Role.PROCESS_OPERATOR) || actor.is(Role.AUDITOR)) {
            return new Reach(true, List.of());
        }
        if (actor.is(Role.SUPERVISOR)) {
            return new Reach(false, List.copyOf(Duty.departments(actor)));
        }
        throw new EngineException.NotPermitted("statistics.roles", Map.of());
    }

    /** @param groups those to which a step is offered; none if it is no department's task */
    boolean hasStepOf(Set<String> groups) {
        return whole || !Collections.disjoint(groups, departments);
    }

    /** A condition on {@code CH_CASE c}, with a parameter for each of the {@link #departments}. */
    String cases() {
        if (whole || departments.isEmpty()) {
            return String.valueOf(whole);
        }
        return "exists (select 1 from ACT_HI_IDENTITYLINK l where l.ROOT_PROC_INST_ID_ = c.ROOT_ID_"
                + " and l.TYPE_ = 'candidate' and l.GROUP_ID_ in ("
                + String.join(", ", Collections.nCopies(departments.size(), "?")) + "))";
    }
}

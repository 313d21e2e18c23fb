package org.chancery.engine.statistics;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.task.Standing;

/**
 * The cases and steps for which a user may see statistics.
 *
 * @param seat a supervisor's own groups and jurisdictions; empty if unrestricted
 */
public record Reach(Optional<Seat> seat) {

    /** Requires a transaction. */
    public static Reach of(Actor actor) {
        if (actor.is(Role.ANALYST) || actor.is(Role.PROCESS_OPERATOR) || actor.is(Role.AUDITOR)) {
            return new Reach(Optional.empty());
        }
        if (actor.is(Role.SUPERVISOR)) {
            return new Reach(Optional.of(Standing.of(actor).own()));
        }
        throw new EngineException.NotPermitted("statistics.roles", Map.of());
    }

    /** @param groups the step's candidate groups; empty if it is not a department's task */
    public boolean hasStepOf(Set<String> groups) {
        return seat.map(own -> !Collections.disjoint(groups, own.groups())).orElse(true);
    }

    /**
     * Returns an SQL fragment to append to a condition on {@code CH_CASE c}.
     *
     * @param values receives its parameters
     */
    public String andCases(List<Object> values) {
        if (seat.isEmpty()) {
            return "";
        }
        Set<String> groups = seat.get().groups();
        if (groups.isEmpty()) {
            return " and 1 = 0";
        }
        String covered = seat.get().covers("c", values);
        values.addAll(groups);
        return " and " + covered + " and exists (select 1 from ACT_HI_IDENTITYLINK l"
                + " where l.ROOT_PROC_INST_ID_ = c.ROOT_ID_ and l.TYPE_ = 'candidate' and l.GROUP_ID_ in ("
                + String.join(", ", Collections.nCopies(groups.size(), "?")) + "))";
    }

    /**
     * Returns an SQL fragment to append to a condition on activity instances.
     *
     * @param root the expression for the root process instance id
     * @param values receives its parameters
     */
    String andRuns(String root, List<Object> values) {
        return seat.filter(own -> !own.jurisdictions().isEmpty())
                .map(own -> " and exists (select 1 from CH_CASE c where c.ROOT_ID_ = " + root + " and "
                        + own.covers("c", values) + ")")
                .orElse("");
    }
}

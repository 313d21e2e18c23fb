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
 * Of what a person may have figures.
 *
 * @param seat a supervisor's own, to whose groups and jurisdictions it is confined; empty for the whole
 */
public record Reach(Optional<Seat> seat) {

    /** Within a transaction. */
    public static Reach of(Actor actor) {
        if (actor.is(Role.ANALYST) || actor.is(Role.PROCESS_OPERATOR) || actor.is(Role.AUDITOR)) {
            return new Reach(Optional.empty());
        }
        if (actor.is(Role.SUPERVISOR)) {
            return new Reach(Optional.of(Standing.of(actor).own()));
        }
        throw new EngineException.NotPermitted("statistics.roles", Map.of());
    }

    /** @param groups those to which a step is offered; none if it is no department's task */
    public boolean hasStepOf(Set<String> groups) {
        return seat.map(own -> !Collections.disjoint(groups, own.groups())).orElse(true);
    }

    /**
     * What to add to a condition on {@code CH_CASE c}.
     *
     * @param values gets its parameters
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
     * What to add to a condition on runs of a step.
     *
     * @param root expression for the id of a run's outermost process
     * @param values gets its parameters
     */
    String andRuns(String root, List<Object> values) {
        return seat.filter(own -> !own.jurisdictions().isEmpty())
                .map(own -> " and exists (select 1 from CH_CASE c where c.ROOT_ID_ = " + root + " and "
                        + own.covers("c", values) + ")")
                .orElse("");
    }
}

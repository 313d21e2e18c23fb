package org.chancery.features.reports.engine.statistics;

import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.WorkScope;

/**
 * The cases and steps for which a user may see statistics.
 *
 * @param workScope a supervisor's own groups and jurisdictions; empty if unrestricted
 */
public record StatisticsScope(Optional<WorkScope> workScope) {

    public static StatisticsScope of(Connection connection, Actor actor) {
        if (actor.hasAnyRole(Role.ANALYST, Role.PROCESS_OPERATOR, Role.AUDITOR)) {
            return new StatisticsScope(Optional.empty());
        }
        if (actor.hasRole(Role.SUPERVISOR)) {
            return new StatisticsScope(
                    Optional.of(EngineTransaction.of(connection).workScopeOf(actor)));
        }
        throw new EngineException.NotPermitted("statistics.roles", Map.of());
    }

    /** @param groups the step's candidate groups; empty if it is not a department's task */
    public boolean includesStep(Set<String> groups) {
        return workScope.map(own -> !Collections.disjoint(groups, own.groups())).orElse(true);
    }

    /**
     * Returns an SQL fragment to append to a condition on {@code CH_CASE c}.
     *
     * @param values receives its parameters
     */
    public String caseCondition(List<Object> values) {
        return workScope
                .map(own -> own.groups().isEmpty() ? "1 = 0" : own.handles("c", values))
                .map(condition -> " and " + condition)
                .orElse("");
    }

    /**
     * Returns an SQL fragment to append to a condition on activity instances.
     *
     * @param root the expression for the root process instance id
     * @param values receives its parameters
     */
    String activityCondition(String root, List<Object> values) {
        return workScope
                .filter(own -> !own.jurisdictions().isEmpty())
                .map(own -> " and exists (select 1 from CH_CASE c where c.ROOT_ID_ = " + root + " and "
                        + own.covers("c", values) + ")")
                .orElse("");
    }
}

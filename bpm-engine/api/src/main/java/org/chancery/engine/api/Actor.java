package org.chancery.engine.api;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The user who performs an operation.
 *
 * @param personId the user's pseudonym; their only identifier in engine rows and the ledger
 * @param organisation code of the organisation they act for, e.g. {@code amr}; {@code public} for citizens
 * @param roles their system-wide roles
 * @param groups candidate groups whose tasks they may claim
 */
public record Actor(String personId, String organisation, Set<Role> roles, Set<String> groups) {

    /** Replaces the applicant's id in a case that a message, signal or timer has opened. No account has this id. */
    public static final String NO_APPLICANT = "(ex officio)";

    /** The applicant of every case that the city twin opens. No account can assume this identity. */
    public static final Actor TWIN = new Actor("twin", "city", Set.of(Role.CITY_OPERATOR), Set.of("city-worker"));

    /** A system-wide role. Responsibilities within a case come from groups, not from roles. */
    public enum Role {
        APPLICANT,
        CLERK,
        ANALYST,
        AUDITOR,
        /** Responsible for personal data: sees every case without personal fields and decides on erasures. */
        DATA_OFFICER,
        ADMINISTRATOR,
        /** Responsible for their groups' work: reassigns tasks and is notified of overdue ones. */
        SUPERVISOR,
        /** Keeps processes running: sees every case without its personal fields, retries, modifies and migrates. */
        PROCESS_OPERATOR,
        /** Monitors the city twin, handles its alerts and sees the cases that it opens. */
        CITY_OPERATOR
    }

    public Actor {
        roles = Set.copyOf(roles);
        groups = Set.copyOf(groups);
    }

    public boolean hasRole(Role role) {
        return roles.contains(role);
    }

    public boolean hasAnyRole(Role... candidates) {
        return Stream.of(candidates).anyMatch(this::hasRole);
    }

    /** Returns the group whose clerks may apply on behalf of citizens, such as {@code amr-counter}. */
    public String counterGroup() {
        return organisation + "-counter";
    }

    /** Returns whether the user is a clerk in their organisation's {@link #counterGroup}. */
    public boolean worksAtCounter() {
        return hasRole(Role.CLERK) && groups.contains(counterGroup());
    }

    /** @throws EngineException.NotPermitted unless the user {@link #worksAtCounter} */
    public void requireCounter() {
        if (!worksAtCounter()) {
            throw new EngineException.NotPermitted("case.counter-only", Map.of());
        }
    }

    /**
     * Returns the first of these roles that the user has.
     *
     * @throws EngineException.NotPermitted with this code if the user has none of them
     */
    public Role requireRole(String errorCode, Role... allowed) {
        return Stream.of(allowed)
                .filter(this::hasRole)
                .findFirst()
                .orElseThrow(() -> new EngineException.NotPermitted(errorCode, Map.of()));
    }
}

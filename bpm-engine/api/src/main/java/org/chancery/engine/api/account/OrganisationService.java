package org.chancery.engine.api.account;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteById;

/**
 * Manages the organisation chart, substitutions and task reassignment (ADR 0034). Thread-safe; rejections are thrown as
 * {@link EngineException}.
 *
 * <p><b>Accounts grant access; the organisation restricts it.</b> A user's roles and groups come from their
 * {@link Actor}. A position can only narrow them, to a subset of those groups and to jurisdictions. A user without a
 * position is not restricted.
 */
public interface OrganisationService {

    /** Maximum length of a substitution, in days. */
    int MAX_SUBSTITUTION_DAYS = 366;

    /**
     * Assigns a task regardless of its current assignee. Restricted to supervisors of its group and administrators.
     *
     * @param toPersonId an {@linkplain #enrol enrolled} user who could claim the task
     */
    @Permission(OBJECT)
    @Command("organisation.assign")
    void assign(Actor actor, @RouteById String taskId, String toPersonId);

    /** Permanently transfers the actor's task to a user to whom it could be {@linkplain #assign assigned}. */
    @Permission(OBJECT)
    @Command("organisation.delegate")
    void delegate(Actor actor, @RouteById String taskId, String toPersonId);

    /** Returns the ids of the users to whom the actor can transfer the task; empty if they may not transfer it. */
    @Permission(OBJECT)
    List<String> eligibleAssignees(Actor actor, @RouteById String taskId);

    /** Returns the actor's permissions on a task that they can open or assign. */
    @Permission(OBJECT)
    @AllowsAgents
    TaskPermissions taskPermissions(Actor actor, @RouteById String taskId);

    /**
     * Records account data so that the engine can authorise these users while they are not signed in. Like creating an
     * {@link Actor}, this is reserved for the account store. Nothing is recorded if nothing has changed. Users who have
     * never been in a group are not listed.
     */
    @Permission(NODE)
    @Command("organisation.enrol")
    void enrol(List<Actor> people);

    /** Returns the whole chart for administrators and auditors, and the user's own organisation for others. */
    @Permission(OBJECT)
    OrgChart chart(Actor actor);

    /** Adds a department or replaces the one with the same code. Only administrators may change the chart. */
    @Permission(roles = ADMINISTRATOR, denial = "person.chart-administrators")
    @Command("organisation.save-department")
    void saveDepartment(Actor administrator, Department department);

    /** Adds a position or replaces the one with the same code. */
    @Permission(roles = ADMINISTRATOR, denial = "person.chart-administrators")
    @Command("organisation.save-position")
    void savePosition(Actor administrator, Position position);

    /** Removes a department, which must have no positions. */
    @Permission(roles = ADMINISTRATOR, denial = "person.chart-administrators")
    @Command("organisation.remove-department")
    void removeDepartment(Actor administrator, String code);

    /** Removes a position, which must be vacant. */
    @Permission(roles = ADMINISTRATOR, denial = "person.chart-administrators")
    @Command("organisation.remove-position")
    void removePosition(Actor administrator, String code);

    /**
     * @param position the position code; empty for none
     * @param onDuty false for a user who takes no tasks, e.g. one who has left
     */
    @Permission(roles = ADMINISTRATOR, denial = "person.chart-administrators")
    @Command("organisation.assign-position")
    void assignPosition(Actor administrator, String personId, String position, boolean onDuty);

    /**
     * Lets a colleague in the same organisation see and do an absent user's work. Restricted to the absent user, their
     * supervisor and administrators. A user cannot be absent and a deputy at the same time.
     */
    @Permission(OBJECT)
    @Command("organisation.create-substitution")
    void createSubstitution(Actor actor, SubstitutionTerms terms);

    /** Ends a substitution now. Restricted to its deputy and users who could have created it. */
    @Permission(OBJECT)
    @Command("organisation.end-substitution")
    void endSubstitution(Actor actor, String id);

    /** Returns the substitutions that the user could end, including those of the last 30 days, latest first. */
    @Permission(OBJECT)
    List<Substitution> substitutions(Actor actor);

    /** Returns the ids of the users for whom the actor may appoint a deputy. */
    @Permission(OBJECT)
    List<String> substitutableUsers(Actor actor);

    /**
     * @param canComplete whether the user is the assignee or the assignee's substitute
     * @param onBehalfOf person id of the user on whose behalf they would act
     * @param barred whether separation of duties excludes either of them because of an earlier step in the case
     */
    record TaskPermissions(
            boolean canComplete, Optional<String> onBehalfOf, boolean barred, boolean canAssign, boolean canDelegate) {}

    /** The organisation chart. Each list is sorted by code or person id. */
    record OrgChart(List<Department> departments, List<Position> positions, List<Member> members) {}

    /**
     * @param organisation code of the authority it belongs to, as in {@link Actor#organisation}
     * @param jurisdictions code prefixes of the jurisdictions it serves, as in {@link ShardRegistry}; empty for all
     */
    record Department(String code, String organisation, String name, Set<String> jurisdictions) {}

    /**
     * @param department the department code
     * @param groups the candidate groups whose tasks it handles
     * @param jurisdictions a subset of the department's; empty for all of them
     */
    record Position(String code, String department, String name, Set<String> groups, Set<String> jurisdictions) {}

    /**
     * @param account the last recorded account data
     * @param position the position code; empty for none
     * @param groups the candidate groups allowed by both account and position
     * @param jurisdictions the jurisdictions the member is restricted to; empty for all
     */
    record Member(Actor account, String position, boolean onDuty, Set<String> groups, Set<String> jurisdictions) {

        public String personId() {
            return account.personId();
        }
    }

    /**
     * The users, period and scope of a substitution.
     *
     * @param from inclusive; a past time is treated as now
     * @param until exclusive
     * @param services keys of the services it applies to; empty for all
     */
    record SubstitutionTerms(String absent, String deputy, Instant from, Instant until, Set<String> services) {}

    /** @param setBy person id */
    record Substitution(String id, SubstitutionTerms terms, String setBy) {}
}

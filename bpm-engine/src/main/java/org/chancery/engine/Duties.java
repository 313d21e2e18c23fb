package org.chancery.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Who works where, who stands in for whom, and handing tasks over (ADR 0034). Thread-safe; what is refused is an {@link
 * EngineException}.
 *
 * <p><b>Accounts grant, the organisation confines.</b> Somebody's roles and groups are what their {@link Actor} says. A
 * position can only narrow that, to some of those groups and to jurisdictions; whoever has none is not confined.
 */
public interface Duties {

    /** The longest substitution, in days. */
    int MOST_DAYS = 366;

    /**
     * Gives a task to somebody, whoever holds it. For a supervisor of its group, or an administrator.
     *
     * @param toPersonId somebody who is {@linkplain #enrol enrolled} and could take the task themselves
     */
    @Changes
    void assign(Actor actor, String taskId, String toPersonId);

    /** Its holder passes a task on for good, to somebody to whom it could be {@linkplain #assign assigned}. */
    @Changes
    void delegate(Actor actor, String taskId, String toPersonId);

    /** Person ids of those to whom this person could hand the task now; empty if they may not hand it over. */
    List<String> colleagues(Actor actor, String taskId);

    /** What this person may do with a task that they can open or assign. */
    Handling handling(Actor actor, String taskId);

    /**
     * Tells the engine what these people's accounts say, so that it can answer for them while they are away. It is for
     * whoever keeps the accounts, as making an {@link Actor} is. Nothing is recorded if nothing is new; who never was in
     * a group is not listed.
     */
    @Changes
    void enrol(List<Actor> people);

    /** All of it for administrators and auditors; for anybody else, that of the organisation they work in. */
    Chart chart(Actor actor);

    /** Adds a department, or replaces the one of its code. Like all changes of the chart, for administrators. */
    @Changes
    void saveDepartment(Actor administrator, Department department);

    /** Adds a position, or replaces the one of its code. */
    @Changes
    void savePosition(Actor administrator, Position position);

    /** Of a department without positions. */
    @Changes
    void removeDepartment(Actor administrator, String code);

    /** Of a position that nobody has. */
    @Changes
    void removePosition(Actor administrator, String code);

    /**
     * @param position its code; empty text for none
     * @param onDuty false for somebody who takes no tasks, such as one who has left
     */
    @Changes
    void place(Actor administrator, String personId, String position, boolean onDuty);

    /**
     * Lets a colleague of the same organisation see and do the work of somebody who is away. For the absent person, their
     * supervisor or an administrator. Nobody is absent and a deputy at the same time.
     */
    @Changes
    void substitute(Actor actor, Cover cover);

    /** Ends a substitution now; for whoever could have set it, and for its deputy. */
    @Changes
    void endSubstitution(Actor actor, String id);

    /** Those that this person could end, and such of the last 30 days; the latest first. */
    List<Substitution> substitutions(Actor actor);

    /** Person ids of those for whom this person may name a deputy. */
    List<String> coverable(Actor actor);

    /**
     * @param holds whether it is theirs to complete: they hold it, or stand in for whoever does
     * @param forWhom person id of the one in whose place they would act
     * @param barred whether they, or that one, did a step of the case that is to be another person's
     */
    record Handling(boolean holds, Optional<String> forWhom, boolean barred, boolean mayAssign, boolean mayDelegate) {}

    /** The organisation, each list by code or person id. */
    record Chart(List<Department> departments, List<Position> positions, List<Member> members) {}

    /**
     * @param organisation code of the authority it is part of, as in {@link Actor#organisation}
     * @param jurisdictions beginnings of the codes of those it serves, as of {@link Shards}; empty for all
     */
    record Department(String code, String organisation, String name, Set<String> jurisdictions) {}

    /**
     * @param department its code
     * @param groups whose tasks it does
     * @param jurisdictions within its department's; empty for all of those
     */
    record Position(String code, String department, String name, Set<String> groups, Set<String> jurisdictions) {}

    /**
     * @param account what their account said last
     * @param position its code; empty text for none
     * @param groups whose tasks they may take, by account and position
     * @param jurisdictions to which they are confined; empty for all
     */
    record Member(Actor account, String position, boolean onDuty, Set<String> groups, Set<String> jurisdictions) {

        public String personId() {
            return account.personId();
        }
    }

    /**
     * Who stands in for whom.
     *
     * @param from inclusive; what is past counts from now
     * @param until exclusive
     * @param services keys of those it holds for; empty for all
     */
    record Cover(String absent, String deputy, Instant from, Instant until, Set<String> services) {}

    /** @param setBy person id */
    record Substitution(String id, Cover cover, String setBy) {}
}

package org.chancery.engine.organisation;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.operaton.bpm.engine.task.IdentityLink;
import org.operaton.bpm.engine.task.IdentityLinkType;

/**
 * The candidates and assignee of a task.
 *
 * @param groups the candidate departments
 * @param persons the candidate person ids
 * @param assignee the assignee's person id
 */
public record TaskAssignment(Set<String> groups, Set<String> persons, Optional<String> assignee) {

    public TaskAssignment {
        groups = Set.copyOf(groups);
        persons = Set.copyOf(persons);
    }

    /** @param assignee the assignee's person id, or {@code null} if the task is unassigned */
    public static TaskAssignment of(Collection<? extends IdentityLink> links, String assignee) {
        Set<String> groups = new TreeSet<>();
        Set<String> persons = new TreeSet<>();
        links.stream()
                .filter(link -> IdentityLinkType.CANDIDATE.equals(link.getType()))
                .forEach(link -> {
                    if (link.getGroupId() != null) {
                        groups.add(link.getGroupId());
                    } else {
                        persons.add(link.getUserId());
                    }
                });
        return new TaskAssignment(groups, persons, Optional.ofNullable(assignee));
    }

    /** Returns the responsible department; empty if the task is for a person. */
    public String group() {
        return groups.stream().sorted().findFirst().orElse("");
    }

    /**
     * Returns whether the actor works in a candidate department or, if there is none, is named by the task. A named
     * person must also be the applicant or a party of the case, because the engine's assignment comes from an untrusted
     * variable.
     *
     * @param participants the person ids of the case's applicant and parties; empty if the task has no case
     */
    public boolean isCandidate(Actor actor, Set<String> participants) {
        if (!groups.isEmpty()) {
            return departments(actor).stream().anyMatch(groups::contains);
        }
        boolean named = persons.contains(actor.personId()) || isAssignedTo(actor);
        return named && participants.contains(actor.personId());
    }

    public boolean isAssignedTo(Actor actor) {
        return assignee.filter(actor.personId()::equals).isPresent();
    }

    /**
     * Returns the actor's groups within the organisation they act for. Membership of another organisation's group gives
     * no access to its tasks or cases.
     */
    public static Set<String> departments(Actor actor) {
        return actor.groups().stream().filter(group -> actsFor(actor, group)).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the worker group of the actor's organisation, such as {@code it-worker}. */
    public static String workerGroup(Actor actor) {
        return actor.organisation() + "-worker";
    }

    /**
     * Returns whether the name belongs to the actor's organisation. Names of clerk groups, external task topics and
     * worker messages equal or start with the organisation code: {@code amr}, {@code amr-licences}.
     */
    public static boolean actsFor(Actor actor, String name) {
        return name.equals(actor.organisation()) || name.startsWith(actor.organisation() + "-");
    }
}

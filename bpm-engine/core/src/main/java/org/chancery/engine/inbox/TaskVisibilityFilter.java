package org.chancery.engine.inbox;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.inbox.IndexedTask.SegmentKey;
import org.chancery.engine.inbox.VisibleTasks.VisibleSegment;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.task.ActorAuthority;

/**
 * Selects the open tasks that a user may work on, using the same {@link ActorAuthority} as the guards. It checks once
 * per segment, and per task only if the applicant or a party is the user or a person they substitute for.
 */
record TaskVisibilityFilter(ActorAuthority authority) {

    List<VisibleSegment> filter(List<TaskIndexSegment> segments) {
        Set<String> persons =
                authority.workScopes().stream().map(WorkScope::personId).collect(Collectors.toSet());
        Predicate<IndexedTask> isOwnCase = indexed -> !Collections.disjoint(persons, indexed.participants);
        List<VisibleSegment> visible = new ArrayList<>();
        for (TaskIndexSegment segment : segments) {
            SegmentKey key = segment.key();
            Optional<WorkScope> defaultWorkScope = findWorkScope(key, Set.of());
            // Being the applicant can exclude a user from a department's task, but never grants access to one.
            if (defaultWorkScope.isEmpty() && !key.assignment().groups().isEmpty()) {
                continue;
            }
            if (persons.stream().noneMatch(segment::mayHaveParticipant)) {
                defaultWorkScope.ifPresent(workScope -> visible.add(toVisible(segment, workScope)));
                continue;
            }
            Map<Boolean, List<IndexedTask>> byOwnCase =
                    segment.tasks().stream().collect(Collectors.partitioningBy(isOwnCase));
            defaultWorkScope.ifPresent(
                    workScope -> visible.add(toVisible(new TaskIndexSegment(key, byOwnCase.get(false)), workScope)));
            for (IndexedTask indexed : byOwnCase.get(true)) {
                findWorkScope(key, indexed.participants)
                        .ifPresent(workScope ->
                                visible.add(toVisible(new TaskIndexSegment(key, List.of(indexed)), workScope)));
            }
        }
        visible.removeIf(one -> one.segment().tasks().isEmpty());
        return visible;
    }

    private Optional<WorkScope> findWorkScope(SegmentKey key, Set<String> participants) {
        return authority
                .workScopesFor(
                        key.assignment(),
                        participants,
                        workScope -> workScope.covers(key.service(), key::recordedJurisdiction))
                .stream()
                .findFirst();
    }

    private VisibleSegment toVisible(TaskIndexSegment segment, WorkScope workScope) {
        SegmentKey key = segment.key();
        Optional<String> principal = Optional.of(workScope.personId());
        boolean mine = key.assignment().assignee().equals(principal)
                || key.assignment().isAssignedTo(authority.actor());
        return new VisibleSegment(
                segment,
                mine,
                principal.filter(person -> !person.equals(authority.actor().personId())));
    }
}

package org.chancery.engine.task;

import java.sql.Connection;
import java.time.Duration;
import java.util.Comparator;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.ledger.Sha256;
import org.operaton.bpm.engine.delegate.DelegateTask;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Assigns a new task that has the property {@code drawnBy}. The members of its group are ordered by the SHA-256 of the
 * lot and their id, so cases with the same lot get the same people. The first who may do the task, and holds no other
 * task of the case, gets it. If there is none, the task stays open to the group.
 *
 * <p>Only an account's groups count, because changing them takes two administrators. One alone can set a person off
 * duty, change their position or disable them, so none of that removes anyone from the draw.
 *
 * <p>Nobody chooses a replacement: once the holder has had the task for three days, a supervisor who is no administrator
 * can pass it to the next person in that order.
 */
final class DrawnTaskListener implements TaskListener {

    private static final Duration HOLDING_PERIOD = Duration.ofDays(3);

    @Override
    public void notify(DelegateTask created) {
        TaskEntity task = (TaskEntity) created;
        CaseLock.acquire(task.getExecution()); // two replacements must not be the same person
        findNext(task, Optional.empty()).ifPresent(person -> {
            task.setAssignee(person);
            startHoldingPeriod(task);
        });
    }

    /** Keeps the end of the period as the task's follow-up date. */
    static void startHoldingPeriod(TaskEntity task) {
        task.setFollowUpDate(Date.from(ClockUtil.getCurrentTime().toInstant().plus(HOLDING_PERIOD)));
    }

    /** Returns the only person who may replace the holder; empty during the holding period. */
    static Optional<String> findReplacement(TaskEntity task, String holder) {
        return task.getFollowUpDate() != null && task.getFollowUpDate().after(ClockUtil.getCurrentTime())
                ? Optional.empty()
                : findNext(task, Optional.of(holder));
    }

    /** After the last person, the order begins again. */
    private static Optional<String> findNext(TaskEntity task, Optional<String> after) {
        String variable = lotVariableOf(task).orElseThrow();
        if (!(task.getVariable(variable) instanceof String lot) || lot.isBlank()) {
            throw new NotPermitted("value.not-set", Map.of("name", variable, "expression", variable));
        }
        UnaryOperator<String> rank = person -> Sha256.hex(lot + ":" + person);
        String start = after.map(rank).orElse("");
        Connection connection = TaskAuthorizationSession.connection();
        Optional<CaseEntity> file =
                new CaseRepository(connection).findByRoot(task.getExecution().getRootProcessInstanceId());
        TaskAssignment assignment = UserTaskGuard.assignmentOf(task);
        Set<String> holders = findOtherHolders(task);
        return TaskAuthorizationSession.queryOrganisation(connection, main -> new StaffRepository(main).findAccounts())
                .stream()
                .filter(member -> TaskAssignment.departments(member).contains(assignment.group()))
                .filter(member ->
                        member.hasRole(Actor.Role.CLERK) || member.roles().isEmpty()) // disabled
                .filter(member -> !holders.contains(member.personId()) && !after.equals(Optional.of(member.personId())))
                .sorted(Comparator.comparing(
                        member -> rank.apply(member.personId()),
                        Comparator.comparing((String hash) -> hash.compareTo(start) < 0)
                                .thenComparing(Comparator.naturalOrder())))
                .filter(member -> new UserTaskPermissions(task, assignment, member).canBeDrawn())
                .map(Actor::personId)
                .filter(person -> file.filter(found -> OwnCaseCheck.isOwnCase(connection, found, person))
                        .isEmpty())
                .findFirst();
    }

    static Optional<String> lotVariableOf(TaskEntity task) {
        return Optional.ofNullable(
                TaskConstraints.of(task.getExecution()).lots().get(task.getTaskDefinitionKey()));
    }

    /** Includes the tasks that this command has created, which no query finds yet. */
    private static Set<String> findOtherHolders(TaskEntity task) {
        CommandContext command = Context.getCommandContext();
        return Stream.concat(
                        command.getTaskManager().findTasksByProcessInstanceId(task.getProcessInstanceId()).stream(),
                        command.getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream())
                .filter(other -> task.getProcessInstanceId().equals(other.getProcessInstanceId()))
                .filter(other -> !other.isDeleted() && !other.getId().equals(task.getId()))
                .map(TaskEntity::getAssignee)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}

package org.chancery.engine.delegation;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.OrganisationService.Member;
import org.chancery.engine.OrganisationService.TaskPermissions;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.task.TaskAuthorizationSession;
import org.chancery.engine.task.UserTaskPermissions;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/** Assigns and delegates tasks. The guard inside the engine decides whether the recipient is eligible. */
record TaskHandoverService(DefaultUserTaskService tasks) {

    void assign(Actor actor, String taskId, String to) {
        tasks.update(actor, taskId, (connection, task) -> {
            UserTaskPermissions rights = UserTaskPermissions.of(task, actor);
            if (!rights.canReassign()) {
                throw new NotPermitted("task.assign-others", Map.of());
            }
            transfer(connection, task, rights, to);
        });
    }

    void delegate(Actor actor, String taskId, String to) {
        tasks.update(actor, taskId, (connection, task) -> {
            UserTaskPermissions rights = UserTaskPermissions.of(task, actor);
            rights.requireWorkScope();
            if (!rights.isAssignee()) {
                throw new NotPermitted("task.delegate-unheld", Map.of());
            }
            if (transfer(connection, task, rights, to)) {
                CaseEventRecorder recorder =
                        new CaseEventRecorder(connection, task.getExecution().getRootProcessInstanceId());
                recorder.add(recorder.newTransition("delegated")
                        .with("element", task.getTaskDefinitionKey())
                        .withPerson("by", rights.assignment().assignee().orElseThrow())
                        .withPerson("to", to));
            }
        });
    }

    /** @return false if the user is already the assignee */
    private boolean transfer(Connection connection, TaskEntity task, UserTaskPermissions rights, String to) {
        if (rights.assignment().groups().isEmpty()) {
            throw new NotPermitted("task.of-applicant", Map.of());
        }
        if (to.equals(task.getAssignee())) {
            return false;
        }
        Optional<NotPermitted> rejection = TaskAuthorizationSession.queryOrganisation(
                        connection, main -> new StaffRepository(main).find(to))
                .map(rights::validateAssignee)
                .orElseGet(() -> Optional.of(new NotPermitted("task.colleague-unknown", Map.of())));
        if (rejection.isPresent()) {
            throw rejection.get();
        }
        task.getProcessEngineServices().getTaskService().setAssignee(task.getId(), to);
        return true;
    }

    List<String> eligibleAssignees(Actor actor, String taskId) {
        return tasks.read(actor, taskId, (connection, task) -> {
            UserTaskPermissions rights = UserTaskPermissions.of(task, actor);
            if (!canAssign(rights) && !canDelegate(rights)) {
                return List.of();
            }
            return TaskAuthorizationSession.queryOrganisation(connection, main -> new StaffRepository(main).findAll())
                    .stream()
                    .filter(member -> rights.validateAssignee(member).isEmpty())
                    .map(Member::personId)
                    .filter(person -> !person.equals(task.getAssignee()))
                    .toList();
        });
    }

    TaskPermissions taskPermissions(Actor actor, String taskId) {
        return tasks.read(actor, taskId, (connection, task) -> {
            UserTaskPermissions rights = UserTaskPermissions.of(task, actor);
            if (rights.canReassign() && !rights.canSee()) {
                return new TaskPermissions(false, Optional.empty(), false, canAssign(rights), false);
            }
            return new TaskPermissions(
                    rights.isAssignee(),
                    Optional.of(rights.requireWorkScope().personId())
                            .filter(person -> !person.equals(actor.personId())),
                    !rights.canClaim(),
                    canAssign(rights),
                    canDelegate(rights));
        });
    }

    private static boolean canAssign(UserTaskPermissions rights) {
        return rights.canReassign()
                && !rights.isOwnCase()
                && !rights.assignment().groups().isEmpty();
    }

    private static boolean canDelegate(UserTaskPermissions rights) {
        return rights.isAssignee()
                && rights.canSee()
                && !rights.assignment().groups().isEmpty();
    }
}

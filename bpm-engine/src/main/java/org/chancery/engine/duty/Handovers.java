package org.chancery.engine.duty;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties.Handling;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.organisation.StaffTable;
import org.chancery.engine.task.DutySession;
import org.chancery.engine.task.TaskDesk;
import org.chancery.engine.task.TaskRights;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/** Assigns and delegates tasks. The guard inside the engine decides whether the recipient is eligible. */
record Handovers(TaskDesk tasks) {

    void assign(Actor actor, String taskId, String to) {
        tasks.change(actor, taskId, (connection, task) -> {
            TaskRights rights = TaskRights.of(task, actor);
            if (!rights.oversees()) {
                throw new NotPermitted("task.assign-others", Map.of());
            }
            hand(connection, task, rights, to);
        });
    }

    void delegate(Actor actor, String taskId, String to) {
        tasks.change(actor, taskId, (connection, task) -> {
            TaskRights rights = TaskRights.of(task, actor);
            rights.seat();
            if (!rights.holds()) {
                throw new NotPermitted("task.delegate-unheld", Map.of());
            }
            if (hand(connection, task, rights, to)) {
                CaseTransitions told =
                        new CaseTransitions(connection, task.getExecution().getRootProcessInstanceId());
                told.add(told.of("delegated")
                        .with("element", task.getTaskDefinitionKey())
                        .naming("by", rights.duty().holder().orElseThrow())
                        .naming("to", to));
            }
        });
    }

    /** @return false if the user is already the assignee */
    private boolean hand(Connection connection, TaskEntity task, TaskRights rights, String to) {
        if (rights.duty().groups().isEmpty()) {
            throw new NotPermitted("task.of-applicant", Map.of());
        }
        if (to.equals(task.getAssignee())) {
            return false;
        }
        Optional<NotPermitted> against = DutySession.organisation(connection, main -> new StaffTable(main).find(to))
                .map(rights::against)
                .orElseGet(() -> Optional.of(new NotPermitted("task.colleague-unknown", Map.of())));
        if (against.isPresent()) {
            throw against.get();
        }
        task.getProcessEngineServices().getTaskService().setAssignee(task.getId(), to);
        return true;
    }

    List<String> colleagues(Actor actor, String taskId) {
        return tasks.read(actor, taskId, (connection, task) -> {
            TaskRights rights = TaskRights.of(task, actor);
            if (!mayAssign(rights) && !mayDelegate(rights)) {
                return List.of();
            }
            return DutySession.organisation(connection, main -> new StaffTable(main).all()).stream()
                    .filter(member -> rights.against(member).isEmpty())
                    .map(Member::personId)
                    .filter(person -> !person.equals(task.getAssignee()))
                    .toList();
        });
    }

    Handling handling(Actor actor, String taskId) {
        return tasks.read(actor, taskId, (connection, task) -> {
            TaskRights rights = TaskRights.of(task, actor);
            if (rights.oversees() && !rights.sees()) {
                return new Handling(false, Optional.empty(), false, mayAssign(rights), false);
            }
            return new Handling(
                    rights.holds(),
                    Optional.of(rights.seat().personId()).filter(person -> !person.equals(actor.personId())),
                    !rights.mayTake(),
                    mayAssign(rights),
                    mayDelegate(rights));
        });
    }

    private static boolean mayAssign(TaskRights rights) {
        return rights.oversees()
                && !rights.isOwnCase()
                && !rights.duty().groups().isEmpty();
    }

    private static boolean mayDelegate(TaskRights rights) {
        return rights.holds() && rights.sees() && !rights.duty().groups().isEmpty();
    }
}

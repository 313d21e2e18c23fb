package org.chancery.engine.task;

import java.sql.Connection;
import java.util.Optional;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.operaton.bpm.engine.delegate.DelegateTask;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/** Assigns a party's task to the person who has joined as that party. Until then nobody can see or do the task. */
public final class PartyTaskListener implements TaskListener {

    PartyTaskListener() {}

    @Override
    public void notify(DelegateTask created) {
        TaskEntity task = (TaskEntity) created;
        CaseLock.acquire(task.getExecution()); // a concurrent join would not see this task
        assign(task);
    }

    /** Assigns an open task if it belongs to the party that has joined in this transaction. */
    public static void assign(String taskId, String party) {
        Optional.ofNullable(Context.getCommandContext().getTaskManager().findTaskById(taskId))
                .filter(task -> partyOf(task).equals(Optional.of(party)))
                .ifPresent(task -> {
                    assign(task);
                    task.triggerUpdateEvent();
                });
    }

    private static void assign(TaskEntity task) {
        Connection connection = TaskAuthorizationSession.connection();
        Optional<CaseEntity> file =
                new CaseRepository(connection).findByRoot(task.getExecution().getRootProcessInstanceId());
        file.flatMap(found -> ownerOf(task, found)).ifPresent(task::setAssignee);
    }

    static Optional<String> partyOf(TaskEntity task) {
        return Optional.ofNullable(
                TaskConstraints.of(task.getExecution()).parties().get(task.getTaskDefinitionKey()));
    }

    /** Returns the only person who may do a task without a department; empty if its party has not joined. */
    static Optional<String> ownerOf(TaskEntity task, CaseEntity file) {
        Optional<String> party = partyOf(task);
        return party.isEmpty()
                ? Optional.of(file.applicant())
                : party.map(new PartyRepository(TaskAuthorizationSession.connection()).findJoined(file.number())::get);
    }
}

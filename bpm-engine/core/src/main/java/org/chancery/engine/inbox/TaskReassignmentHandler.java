package org.chancery.engine.inbox;

import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.task.InboxService.Move;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.task.UserTaskPermissions;

/** Claims, releases, delegates or assigns a task, in the same transaction that checks its current assignee. */
record TaskReassignmentHandler(DefaultUserTaskService tasks, OrganisationService organisation) {

    void execute(Actor actor, Move move) {
        tasks.update(actor, move.taskId(), (connection, task) -> {
            UserTaskPermissions rights = UserTaskPermissions.of(task, actor);
            if (!rights.canReassign()) {
                rights.requireWorkScope(); // do not reveal the assignee to an unauthorised user
            }
            String assignee = rights.assignment().assignee().orElse("");
            if (assignee.equals(move.to())) {
                return; // a retry after a lost response
            }
            if (!assignee.equals(move.from())) {
                throw assignee.isEmpty()
                        ? new AlreadyDone("task.moved", Map.of())
                        : new AlreadyDone("task.already-assigned", Map.of("by", assignee));
            }
            dispatch(actor, move, rights);
        });
    }

    private void dispatch(Actor actor, Move move, UserTaskPermissions rights) {
        // A task that a substitute claims is assigned to the person they substitute for.
        boolean claims = move.to().equals(actor.personId())
                || rights.canSee() && move.to().equals(rights.requireWorkScope().personId());
        if (move.to().isEmpty()) {
            tasks.release(actor, move.taskId());
        } else if (claims && move.from().isEmpty()) {
            tasks.claim(actor, move.taskId());
        } else if (rights.isAssignee() && !rights.canReassign()) {
            organisation.delegate(actor, move.taskId(), move.to());
        } else {
            organisation.assign(actor, move.taskId(), move.to());
        }
    }
}

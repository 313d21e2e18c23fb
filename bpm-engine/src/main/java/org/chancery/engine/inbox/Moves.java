package org.chancery.engine.inbox;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.Inboxes.Move;
import org.chancery.engine.task.TaskDesk;
import org.chancery.engine.task.TaskRights;

/** Claims, releases, delegates or assigns a task, in the same transaction that checks its current assignee. */
record Moves(TaskDesk tasks, Duties duties) {

    void make(Actor actor, Move move) {
        tasks.change(actor, move.taskId(), (connection, task) -> {
            TaskRights rights = TaskRights.of(task, actor);
            if (!rights.oversees()) {
                rights.seat(); // do not reveal the assignee to an unauthorised user
            }
            String holder = rights.duty().holder().orElse("");
            if (holder.equals(move.to())) {
                return; // a retry after a lost response
            }
            if (!holder.equals(move.from())) {
                throw holder.isEmpty()
                        ? new AlreadyDone("task.moved", Map.of())
                        : new AlreadyDone("task.held", Map.of("by", holder));
            }
            act(actor, move, rights);
        });
    }

    private void act(Actor actor, Move move, TaskRights rights) {
        // A task that a substitute claims is assigned to the person they substitute for.
        boolean takes = move.to().equals(actor.personId())
                || rights.sees() && move.to().equals(rights.seat().personId());
        if (move.to().isEmpty()) {
            tasks.release(actor, move.taskId());
        } else if (takes && move.from().isEmpty()) {
            tasks.claim(actor, move.taskId());
        } else if (rights.holds() && !rights.oversees()) {
            duties.delegate(actor, move.taskId(), move.to());
        } else {
            duties.assign(actor, move.taskId(), move.to());
        }
    }
}

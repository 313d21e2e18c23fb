package org.chancery.engine.inbox;

import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.Inboxes.Move;
import org.chancery.engine.task.TaskDesk;
import org.chancery.engine.task.TaskRights;

/** A move is one of the acts on a single task, in one transaction with the look at who holds it. */
record Moves(TaskDesk tasks, Duties duties) {

    void make(Actor actor, Move move) {
        tasks.change(actor, move.taskId(), (connection, task) -> {
            TaskRights rights = TaskRights.of(task, actor);
            if (!rights.oversees()) {
                rights.seat(); // a stranger is not told who holds it
            }
            String holder = rights.duty().holder().orElse("");
            if (holder.equals(move.to())) {
                return; // asked again after an answer was lost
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
        // What a deputy takes for somebody, that person holds.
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

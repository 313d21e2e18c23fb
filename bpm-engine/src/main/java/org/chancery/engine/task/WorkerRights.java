package org.chancery.engine.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.identity.Duty;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;

/**
 * Decides which external tasks a worker may process. Its account is treated like a staff member: restricted by its
 * position, blocked when off duty, and subject to separation of duties. It never acts as a substitute. Valid only in
 * the transaction that created it.
 */
public final class WorkerRights {

    private final Seat seat;

    private WorkerRights(Seat seat) {
        this.seat = seat;
    }

    /** @throws NotPermitted if the account is off duty, or its position excludes the worker group */
    public static WorkerRights of(Actor actor) {
        Seat seat = Standing.of(actor).own();
        if (!seat.groups().contains(Duty.workers(actor))) {
            throw new NotPermitted("task.other-position", Map.of());
        }
        return new WorkerRights(seat);
    }

    /**
     * @throws NotPermitted if the worker is limited to some jurisdictions, since a message or signal may reach any case
     */
    public void requireEverywhere() {
        if (!seat.jurisdictions().isEmpty()) {
            throw new NotPermitted("task.worker-confined", Map.of());
        }
    }

    /** @throws NotPermitted if the case is in another jurisdiction, or separation of duties excludes the worker */
    void require(ExternalTaskEntity task) {
        if (!covers(task)) {
            throw new NotPermitted("task.other-jurisdiction", Map.of());
        }
        new FourEyes(task.getExecution()).refuseBarred(task.getActivityId(), seat.personId(), seat.personId());
    }

    private boolean covers(ExternalTaskEntity task) {
        CaseTable cases = new CaseTable(DutySession.connection());
        return seat.jurisdictions().isEmpty()
                || cases.byRoot(task.getExecution().getRootProcessInstanceId())
                        .map(file -> seat.covers(file, cases))
                        .orElse(true);
    }

    boolean mayTake(ExternalTaskEntity task) {
        return task.getExecution(false) != null // null if completed concurrently
                && covers(task)
                && !new FourEyes(task.getExecution()).bars(task.getActivityId(), seat.personId());
    }

    /**
     * Returns the ids of the topic's tasks outside the worker's jurisdictions. Uses one query, as there may be many.
     */
    List<String> elsewhere(String topic) {
        if (seat.jurisdictions().isEmpty()) {
            return List.of();
        }
        List<Object> values = new ArrayList<>(List.of(topic));
        String query = "select t.ID_ from ACT_RU_EXT_TASK t join ACT_RU_EXECUTION e on e.ID_ = t.EXECUTION_ID_"
                + " join CH_CASE c on c.ROOT_ID_ = e.ROOT_PROC_INST_ID_ where t.TOPIC_NAME_ = ? and not "
                + seat.covers("c", values);
        return Sql.ask(DutySession.connection(), query, row -> row.getString(1), values.toArray());
    }
}

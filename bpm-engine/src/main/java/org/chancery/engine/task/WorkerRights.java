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
 * Which external tasks are a worker's. Its account is one of the staff: confined by its position, stopped when off duty,
 * and one pair of eyes. It stands in for nobody. Only within the transaction in which it was made.
 */
public final class WorkerRights {

    private final Seat seat;

    private WorkerRights(Seat seat) {
        this.seat = seat;
    }

    /** @throws NotPermitted if the account is off duty, or its position leaves out the group of workers */
    public static WorkerRights of(Actor actor) {
        Seat seat = Standing.of(actor).own();
        if (!seat.groups().contains(Duty.workers(actor))) {
            throw new NotPermitted("task.other-position", Map.of());
        }
        return new WorkerRights(seat);
    }

    /** @throws NotPermitted if it is confined to jurisdictions: which cases a message or signal reaches is not known before */
    public void requireEverywhere() {
        if (!seat.jurisdictions().isEmpty()) {
            throw new NotPermitted("task.worker-confined", Map.of());
        }
    }

    /** @throws NotPermitted if the case is another jurisdiction's, or the step has to be another person's */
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
        return task.getExecution(false) != null // or it was completed this moment
                && covers(task)
                && !new FourEyes(task.getExecution()).bars(task.getActivityId(), seat.personId());
    }

    /** Ids of the tasks of a topic that lie outside its jurisdictions, in one statement: they may be many. */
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

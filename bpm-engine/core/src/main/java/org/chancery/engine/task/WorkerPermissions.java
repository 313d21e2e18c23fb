package org.chancery.engine.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;

/**
 * Decides which external tasks a worker may process. Its account is treated like a staff member: restricted by its
 * position, blocked when off duty, and subject to separation of duties. It never acts as a substitute. Valid only in
 * the transaction that created it.
 */
public final class WorkerPermissions {

    private final WorkScope workScope;

    private WorkerPermissions(WorkScope workScope) {
        this.workScope = workScope;
    }

    /** @throws NotPermitted if the account is off duty, or its position excludes the worker group */
    public static WorkerPermissions of(Actor actor) {
        WorkScope workScope = ActorAuthority.of(actor).own();
        if (!workScope.groups().contains(TaskAssignment.workerGroup(actor))) {
            throw new NotPermitted("task.other-position", Map.of());
        }
        return new WorkerPermissions(workScope);
    }

    /**
     * @throws NotPermitted if the worker is limited to some jurisdictions, since a message or signal may reach any case
     */
    public void requireAllJurisdictions() {
        if (!workScope.jurisdictions().isEmpty()) {
            throw new NotPermitted("task.worker-restricted", Map.of());
        }
    }

    /** @throws NotPermitted if the case is in another jurisdiction, or separation of duties excludes the worker */
    void requireAllowed(ExternalTaskEntity task) {
        if (!covers(task)) {
            throw new NotPermitted("task.other-jurisdiction", Map.of());
        }
        new SeparationOfDutiesCheck(task.getExecution())
                .requireNotExcluded(task.getActivityId(), workScope.personId(), workScope.personId());
    }

    private boolean covers(ExternalTaskEntity task) {
        CaseRepository cases = new CaseRepository(TaskAuthorizationSession.connection());
        return workScope.jurisdictions().isEmpty()
                || cases.findByRoot(task.getExecution().getRootProcessInstanceId())
                        .map(file -> cases.isCovered(file, workScope))
                        .orElse(true);
    }

    boolean canLock(ExternalTaskEntity task) {
        return task.getExecution(false) != null // either is null if the task was completed concurrently
                && task.getExecution().getProcessInstance() != null
                && covers(task)
                && !new SeparationOfDutiesCheck(task.getExecution())
                        .excludes(task.getActivityId(), workScope.personId());
    }

    /**
     * Returns the ids of the topic's tasks outside the worker's jurisdictions. Uses one query, as there may be many.
     */
    List<String> findOutsideJurisdictions(String topic) {
        if (workScope.jurisdictions().isEmpty()) {
            return List.of();
        }
        List<Object> values = new ArrayList<>(List.of(topic));
        String query = "select t.ID_ from ACT_RU_EXT_TASK t join ACT_RU_EXECUTION e on e.ID_ = t.PROC_INST_ID_"
                + " join CH_CASE c on c.ROOT_ID_ = e.ROOT_PROC_INST_ID_ where t.TOPIC_NAME_ = ? and not "
                + workScope.covers("c", values);
        return Jdbc.strings(TaskAuthorizationSession.connection(), query, values.toArray());
    }
}

package org.chancery.engine.waiting;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;
import org.operaton.bpm.engine.impl.persistence.entity.SuspensionState;

/** A waiting step, which Operaton stores as an external task that no worker can fetch. */
public record ExternalTaskStep(String executionId, String caseNumber, String rootId, boolean blocked)
        implements WaitingStep {

    private static final String QUERY =
            "select t.EXECUTION_ID_, c.NUMBER_, c.ROOT_ID_, t.SUSPENSION_STATE_, coalesce(t.RETRIES_, 1)"
                    + " from ACT_RU_EXT_TASK t join ACT_RU_EXECUTION e on e.ID_ = t.PROC_INST_ID_"
                    + " join CH_CASE c on c.ROOT_ID_ = e.ROOT_PROC_INST_ID_ where ";

    public static List<WaitingStep> findAll(Connection connection, String template) {
        return Jdbc.query(
                connection,
                QUERY + "t.TOPIC_NAME_ = ?" + OwnedRows.andProcessInstance(connection, "t.PROC_INST_ID_"),
                ExternalTaskStep::read,
                WaitingStepBehavior.topic(template));
    }

    /** Like {@link #findAll}, but on a shared ledger also the steps of other organisations' cases. */
    public static List<WaitingStep> findOfAllMembers(Connection connection, String template) {
        return Jdbc.query(
                connection, QUERY + "t.TOPIC_NAME_ = ?", ExternalTaskStep::read, WaitingStepBehavior.topic(template));
    }

    /** Returns empty if the step has ended. */
    public static Optional<WaitingStep> find(Connection connection, String executionId) {
        return Jdbc.first(connection, QUERY + "t.EXECUTION_ID_ = ?", ExternalTaskStep::read, executionId);
    }

    /** Returns empty unless the execution waits in a step of this template. */
    public static Optional<WaitingStep> find(Connection connection, String executionId, String template) {
        return Jdbc.first(
                connection,
                QUERY + "t.EXECUTION_ID_ = ? and t.TOPIC_NAME_ = ?",
                ExternalTaskStep::read,
                executionId,
                WaitingStepBehavior.topic(template));
    }

    private static WaitingStep read(ResultSet row) throws SQLException {
        return new ExternalTaskStep(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getInt(4) == SuspensionState.SUSPENDED.getStateCode() || row.getInt(5) == 0);
    }

    @Override
    public Optional<Instant> findDeadline() {
        return Context.getCommandContext().getJobManager().findTimersByExecutionId(executionId).stream()
                .map(timer -> timer.getDuedate().toInstant())
                .min(Instant::compareTo);
    }

    @Override
    public void complete() {
        externalTask().complete(null, null);
    }

    @Override
    public void complete(Map<String, Object> variables) {
        externalTask().complete(variables, null);
    }

    @Override
    public boolean isCaught(String errorCode) {
        return ErrorEventFinder.isCaught(externalTask().getExecution(), errorCode);
    }

    @Override
    public void throwError(String errorCode) {
        externalTask().bpmnError(errorCode, null, null);
    }

    @Override
    public void fail(String errorCode) {
        externalTask().failed(errorCode, null, 0, 0, null, null);
    }

    private ExternalTaskEntity externalTask() {
        return Context.getCommandContext().getExternalTaskManager().findExternalTasksByExecutionId(executionId).stream()
                .findFirst()
                .orElseThrow(() -> new EngineException.NotCurrent(null));
    }
}

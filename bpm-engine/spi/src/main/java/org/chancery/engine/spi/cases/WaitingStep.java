package org.chancery.engine.spi.cases;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An open step of a task template that waits. All methods need a transaction. */
public interface WaitingStep {

    /** Returns the open steps of a template. */
    static List<WaitingStep> findAll(Connection connection, String template) {
        return EngineTransaction.of(connection).findWaitingSteps(template);
    }

    /** Returns empty if the step has ended. */
    static Optional<WaitingStep> find(Connection connection, String executionId) {
        return EngineTransaction.of(connection).findWaitingStep(executionId, Optional.empty());
    }

    /** Returns empty unless the execution waits in a step of this template. */
    static Optional<WaitingStep> find(Connection connection, String executionId, String template) {
        return EngineTransaction.of(connection).findWaitingStep(executionId, Optional.of(template));
    }

    /** Identifies the step while it is open. */
    String executionId();

    String caseNumber();

    /** Returns the id of the case's root process instance. */
    String rootId();

    /** Returns whether its case is suspended, or it has an incident. */
    boolean blocked();

    /** Returns when the first timer on the step itself fires. */
    Optional<Instant> findDeadline();

    /**
     * Completes the step, and runs the case to its next wait states.
     *
     * @throws EngineException.NotCurrent if the step has just ended
     */
    void complete();

    /** Like {@link #complete()}, and first sets variables, which may be personal values. */
    void complete(Map<String, @Nullable Object> variables);

    /** Returns whether an event of the model catches this BPMN error. */
    boolean isCaught(String errorCode);

    /** Ends the step with a BPMN error that {@linkplain #isCaught is caught}. */
    void throwError(String errorCode);

    /** Raises an incident, which blocks the step until an operator retries it. */
    void fail(String errorCode);
}

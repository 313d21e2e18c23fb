package org.chancery.engine.operaton;

import java.util.Map;
import java.util.Optional;
import org.operaton.bpm.engine.impl.ExternalTaskServiceImpl;
import org.operaton.bpm.engine.impl.cmd.HandleExternalTaskFailureCmd;
import org.operaton.bpm.engine.impl.cmd.SetExternalTaskRetriesCmd;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Records failures and retry changes of external tasks, because the engine's history omits the remaining retries. The
 * worker's error message is dropped, as in {@link RedactedException}: it may quote personal data and would survive
 * erasure. The {@link InterventionGuard} checks each worker call first.
 */
final class RecordingExternalTaskService extends ExternalTaskServiceImpl {

    /** Stored in place of the worker's error message. */
    static final String REDACTED_MESSAGE = "service-task-failed: reported by its worker, whose log holds the cause";

    private final ModelHashCache models;

    RecordingExternalTaskService(ModelHashCache models) {
        this.models = models;
    }

    @Override
    public void handleFailure(
            String taskId,
            String workerId,
            String errorMessage,
            String errorDetails,
            int retries,
            long retryDuration,
            Map<String, Object> variables,
            Map<String, Object> localVariables) {
        commandExecutor.execute(
                new HandleExternalTaskFailureCmd(
                        taskId, workerId, REDACTED_MESSAGE, null, retries, retryDuration, variables, localVariables) {
                    @Override
                    public void execute(ExternalTaskEntity task) {
                        checkWorker(task);
                        annotate("job-failed", task, retries);
                        super.execute(task);
                    }
                });
    }

    @Override
    public void complete(
            String taskId, String workerId, Map<String, Object> variables, Map<String, Object> localVariables) {
        runGuarded(taskId, () -> super.complete(taskId, workerId, variables, localVariables));
    }

    @Override
    public void handleBpmnError(String taskId, String workerId, String errorCode) {
        handleBpmnError(taskId, workerId, errorCode, null, null);
    }

    @Override
    public void handleBpmnError(
            String taskId, String workerId, String errorCode, String errorMessage, Map<String, Object> variables) {
        runGuarded(taskId, () -> super.handleBpmnError(taskId, workerId, errorCode, errorMessage, variables));
    }

    @Override
    public void lock(String taskId, String workerId, long lockDuration) {
        runGuarded(taskId, () -> super.lock(taskId, workerId, lockDuration));
    }

    @Override
    public void extendLock(String taskId, String workerId, long lockDuration) {
        runGuarded(taskId, () -> super.extendLock(taskId, workerId, lockDuration));
    }

    private void runGuarded(String taskId, Runnable action) {
        commandExecutor.execute(context -> {
            Optional.ofNullable(taskId) // the action reports a missing task
                    .map(context.getExternalTaskManager()::findExternalTaskById)
                    .ifPresent(RecordingExternalTaskService::checkWorker);
            action.run();
            return taskId;
        });
    }

    private static void checkWorker(ExternalTaskEntity task) {
        InterventionGuard.current().ifPresent(guard -> guard.checkWorker(task));
    }

    @Override
    public void setRetries(String taskId, int retries, boolean writeUserOperationLog) {
        commandExecutor.execute(new SetExternalTaskRetriesCmd(taskId, retries, writeUserOperationLog) {
            @Override
            protected void execute(ExternalTaskEntity task) {
                annotate("retries", task, retries);
                super.execute(task);
            }
        });
    }

    private void annotate(String type, ExternalTaskEntity task, int retries) {
        GateTransactionContext.current()
                .ifPresent(transaction -> transaction.annotate(GateTransactionContext.newTransition(
                                type,
                                ClockUtil.getCurrentTime().toInstant(),
                                models.process(Context.getCommandContext(), task.getProcessDefinitionId()),
                                task.getExecution().getRootProcessInstanceId())
                        .atElement(task.getActivityId())
                        .withInstance(task.getActivityInstanceId())
                        .with("retries", retries)));
    }
}

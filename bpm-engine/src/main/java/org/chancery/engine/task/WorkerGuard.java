package org.chancery.engine.task;

import java.util.Map;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.cmd.HandleExternalTaskBpmnErrorCmd;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Holds the end of an external task to {@link FourEyes}: the person is the one whose account the worker uses. */
record WorkerGuard(String element) implements ExecutionListener {

    @Override
    public void notify(DelegateExecution execution) {
        // An error that the model declares is the worker's verdict too, though the engine tells it as a cancellation.
        boolean verdict = !execution.isCanceled()
                || Context.getCommandInvocationContext().getCommand() instanceof HandleExternalTaskBpmnErrorCmd;
        if (verdict) {
            String person = Acting.current()
                    .orElseThrow(() -> new NotPermitted("task.nobody-acts", Map.of()))
                    .personId();
            new FourEyes((ExecutionEntity) execution).done(element, person, person);
        }
    }
}

package org.chancery.engine.flow;

import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.MessageEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;

/**
 * Corrects the cancellation of a token that waits for an asynchronous continuation next to a subprocess or loop.
 * Operaton takes it for a running instance, and ends the instance of each enclosing scope under the wrong name. This
 * must be the first end listener of every such scope, because Operaton continues with the second.
 */
final class PausedTokenListener implements ExecutionListener {

    @Override
    public void notify(DelegateExecution ending) {
        ExecutionEntity execution = (ExecutionEntity) ending;
        if (execution.isCanceled()
                && execution.isScope()
                && execution.getActivityInstanceId() != null
                && execution.getActivity().getFlowScope() instanceof ActivityImpl enclosing
                && execution.getJobs().stream()
                        .anyMatch(job -> job instanceof MessageEntity
                                && execution.getActivityId().equals(job.getActivityId()))) {
            execution.setActivity(enclosing);
        }
    }
}

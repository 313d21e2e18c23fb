package org.chancery.engine.task;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ActorContext;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Applies the {@link SeparationOfDutiesCheck} when an external task ends. The performer is the owner of the worker's
 * account.
 */
record ExternalTaskGuard(String element) implements ExecutionListener {

    @Override
    public void notify(DelegateExecution execution) {
        // An error or condition triggered by the worker's report counts as its decision, although it cancels the task.
        if (execution.isCanceled()
                && !TaskAuthorizationSession.current().reported.contains(execution.getId())) {
            return;
        }
        SeparationOfDutiesCheck separation = new SeparationOfDutiesCheck((ExecutionEntity) execution);
        Optional<String> person = ActorContext.current().map(Actor::personId);
        if (person.isPresent()) {
            separation.onStepCompleted(element, person.get(), person.get());
        } else if (separation.appliesTo(element)) {
            throw new NotPermitted("task.no-actor", Map.of());
        }
    }
}

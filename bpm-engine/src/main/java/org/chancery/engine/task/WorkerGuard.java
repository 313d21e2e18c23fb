package org.chancery.engine.task;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Applies the {@link FourEyes} when an external task ends. The performer is the owner of the worker's account. */
record WorkerGuard(String element) implements ExecutionListener {

    @Override
    public void notify(DelegateExecution execution) {
        // An error or condition triggered by the worker's report counts as its decision, although it cancels the task.
        if (execution.isCanceled() && !DutySession.current().reported.contains(execution.getId())) {
            return;
        }
        FourEyes eyes = new FourEyes((ExecutionEntity) execution);
        Optional<String> person = Acting.current().map(Actor::personId);
        if (person.isPresent()) {
            eyes.done(element, person.get(), person.get());
        } else if (eyes.binds(element)) {
            throw new NotPermitted("task.nobody-acts", Map.of());
        }
    }
}

package org.chancery.engine.task;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Holds the end of an external task to {@link FourEyes}: the person is the one whose account the worker uses. */
record WorkerGuard(String element) implements ExecutionListener {

    @Override
    public void notify(DelegateExecution execution) {
        // An error or a condition that follows from a report is the worker's verdict too, though told as a
        // cancellation.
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

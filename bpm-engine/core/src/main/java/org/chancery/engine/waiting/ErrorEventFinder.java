package org.chancery.engine.waiting;

import org.operaton.bpm.engine.impl.bpmn.helper.BpmnProperties;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;

/** Finds out whether a model would catch a BPMN error, before a task throws it. */
public final class ErrorEventFinder {

    private ErrorEventFinder() {}

    /** Returns whether an event around the execution, or around one of its callers, catches the BPMN error. */
    public static boolean isCaught(ExecutionEntity execution, String code) {
        for (ExecutionEntity at = execution;
                at != null;
                at = at.getProcessInstance().getSuperExecution()) {
            for (ScopeImpl scope = at.getActivity(); scope != null; scope = scope.getFlowScope()) {
                if (scope.getProperties().get(BpmnProperties.ERROR_EVENT_DEFINITIONS).stream()
                        .anyMatch(event -> event.catchesError(code))) {
                    return true;
                }
            }
        }
        return false;
    }
}

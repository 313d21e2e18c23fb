package org.chancery.engine.task;

import java.util.Map;
import java.util.Set;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;

/**
 * The constraints that a model places on its tasks, stored with the parsed definition.
 *
 * @param separate for each step, the steps that the same person must not perform; symmetric, and may span processes
 * @param calls the keys of the called processes
 * @param answers the ids of the applicant's tasks that respond to a correction notice
 */
record ModelDuties(Map<Step, Set<Step>> separate, Set<String> calls, Set<String> answers) {

    static final String PROPERTY = "chancery.duties";

    static ModelDuties of(ExecutionEntity execution) {
        return of(execution.getProcessDefinition());
    }

    static ModelDuties of(ProcessDefinitionEntity definition) {
        return (ModelDuties) definition.getProperty(PROPERTY);
    }
}

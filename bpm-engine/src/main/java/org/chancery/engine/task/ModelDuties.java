package org.chancery.engine.task;

import java.util.Map;
import java.util.Set;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;

/**
 * What a process's model demands of those who work on it; kept with its parsed definition.
 *
 * @param separate a step to those that whoever does it must not do, both ways round; some may be of other processes
 * @param calls keys of the processes that it calls
 * @param answers ids of the applicant's tasks that answer a defects notice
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

package org.chancery.engine.task;

import java.util.Map;
import java.util.Set;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * What a process's model demands of those who work on it; kept with its parsed definition.
 *
 * @param separate element id to the steps that whoever does it must not do, whichever of the two says so
 * @param answers ids of the applicant's tasks that answer a defects notice
 */
record ModelDuties(Map<String, Set<String>> separate, Set<String> answers) {

    static final String PROPERTY = "chancery.duties";

    static ModelDuties of(ExecutionEntity execution) {
        return (ModelDuties) execution.getProcessDefinition().getProperty(PROPERTY);
    }

    Set<String> separateFrom(String element) {
        return separate.getOrDefault(element, Set.of());
    }
}

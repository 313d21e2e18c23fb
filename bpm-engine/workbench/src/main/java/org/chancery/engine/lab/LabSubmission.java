package org.chancery.engine.lab;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.WaitingStep;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * A step that waits for its grade. All methods need a transaction.
 *
 * @param learner the person id of the case's applicant
 */
record LabSubmission(WaitingStep step, GradeLabTask task, Lab lab, String learner) {

    /** Returns empty if the step has ended or is blocked. */
    static Optional<LabSubmission> find(Connection connection, DeploymentResourceCache files, String executionId) {
        return WaitingStep.find(connection, executionId, GradeLabTask.TEMPLATE.name())
                .filter(step -> !step.blocked())
                .map(step -> of(connection, files, step));
    }

    private static LabSubmission of(Connection connection, DeploymentResourceCache files, WaitingStep step) {
        ExecutionEntity execution =
                Context.getCommandContext().getExecutionManager().findExecutionById(step.executionId());
        String definition = execution.getProcessDefinitionId();
        GradeLabTask task = (GradeLabTask) files.process(definition).templates().get(execution.getActivityId());
        return new LabSubmission(
                step,
                task,
                Lab.parse(files.findFile(definition, task.lab() + Lab.SUFFIX).orElseThrow()),
                new CaseRepository(connection)
                        .findByNumber(step.caseNumber())
                        .orElseThrow()
                        .applicant());
    }

    void complete(List<String> solved, String revision) {
        step.complete(Map.of(
                task.passedIn(), solved.containsAll(lab.exercises().keySet()),
                task.solvedIn(), solved,
                task.revisionIn(), revision));
    }
}

package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Modification;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.model.ModelStep;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.runtime.ProcessInstanceModificationBuilder;

/**
 * Moves the tokens of a case within the {@link ModificationRules}. The gate records the instructions; this class adds
 * the reason.
 */
record CaseModifier(RunningCaseOperations cases, DeploymentResourceCache files) {

    ModificationRules rules(CaseEntity file) {
        return new ModificationRules(
                new StepGraph(files.process(file.definitionId())),
                cases.tokens(file.rootId()),
                cases.visited(file.rootId()),
                cases.completed(file.rootId()));
    }

    void modify(Connection connection, OperationContext operation, String number, Modification move) {
        apply(connection, operation, cases.lockForChange(connection, operation, number), move, "course-changed");
    }

    void restart(Connection connection, OperationContext operation, String number, List<String> expectedTokens) {
        CaseEntity file = cases.lockForChange(connection, operation, number);
        if (file.status() != Status.OPEN && file.status() != Status.SUPPLEMENT_ASKED) {
            throw new NotPermitted("operation.decided", Map.of());
        }
        apply(
                connection,
                operation,
                file,
                new Modification(expectedTokens, expectedTokens, rules(file).firstSteps()),
                "restarted");
    }

    private void apply(
            Connection connection, OperationContext operation, CaseEntity file, Modification move, String type) {
        if (cases.isSuspended(file)) {
            throw new NotPermitted("case.suspended", Map.of());
        }
        ModificationRules rules = rules(file);
        if (!rules.tokens().equals(move.expectedTokens())) {
            throw new AlreadyDone("operation.moved-on", Map.of());
        }
        List<String> starts = move.startBefore().stream().distinct().toList();
        rules.check(move.cancel(), starts);
        RuntimeService runtime = cases.engine().getRuntimeService();
        ProcessInstanceModificationBuilder change = runtime.createProcessInstanceModification(file.rootId());
        RunningCaseOperations.tokens(runtime.getActivityInstance(file.rootId()))
                .distinct()
                .filter(token -> move.cancel().contains(RunningCaseOperations.modelElementId(token)))
                .forEach(change::cancelAllForActivity);
        Map<String, ModelStep> steps = files.process(file.definitionId()).steps();
        starts.forEach(id -> change.startBeforeActivity(
                steps.get(id).multiInstance() ? id + RunningCaseOperations.MULTI_INSTANCE_SUFFIX : id));
        operation.record(
                connection,
                new CaseEventRecorder(connection, file.rootId())
                        .newTransition(type)
                        .with("stood", rules.tokens().stream().distinct().toList())
                        .with("cancelled", move.cancel().stream().distinct().toList())
                        .with("begun", starts));
        change.execute();
    }
}

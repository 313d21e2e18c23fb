package org.chancery.engine.task;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.persistence.CaseHistoryService;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;

/** The separation-of-duties constraints of a case, merged from all its processes. */
final class SeparatedSteps {

    private final Map<ProcessStepRef, Set<ProcessStepRef>> separate = new HashMap<>();
    private final Set<String> called = new HashSet<>();

    SeparatedSteps(ExecutionEntity execution) {
        add(TaskConstraints.of(execution));
        if (spansProcesses(execution)) {
            CaseHistoryService.findDefinitions(
                            TaskAuthorizationSession.connection(), execution.getRootProcessInstanceId())
                    .forEach(id -> add(TaskConstraints.of(models().findDeployedProcessDefinitionById(id))));
        }
    }

    /** Returns whether the case involves called processes. */
    static boolean spansProcesses(ExecutionEntity execution) {
        return !execution.getProcessInstanceId().equals(execution.getRootProcessInstanceId())
                || !TaskConstraints.of(execution).calledProcesses().isEmpty();
    }

    /** Includes the latest versions of called processes, whose constraints apply even before they start. */
    private void add(TaskConstraints model) {
        model.separatedSteps()
                .forEach((step, others) ->
                        separate.computeIfAbsent(step, key -> new HashSet<>()).addAll(others));
        for (String key : model.calledProcesses()) {
            if (called.add(key)) {
                findLatest(key).ifPresent(definition -> add(TaskConstraints.of(definition)));
            }
        }
    }

    private static Optional<ProcessDefinitionEntity> findLatest(String key) {
        return Optional.ofNullable(Context.getCommandContext()
                        .getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(key, null))
                .map(models()::resolveProcessDefinition);
    }

    private static DeploymentCache models() {
        return Context.getProcessEngineConfiguration().getDeploymentCache();
    }

    /** Returns the steps that this step's performer must not perform. */
    Set<ProcessStepRef> separatedFrom(ProcessStepRef step) {
        return separate.getOrDefault(step, Set.of());
    }

    boolean contains(ProcessStepRef step) {
        return separate.containsKey(step);
    }
}

package org.chancery.engine.task;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.casefile.Sql;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;

/** The separation-of-duties constraints of a case, merged from all its processes. */
final class StepsApart {

    private final Map<Step, Set<Step>> separate = new HashMap<>();
    private final Set<String> called = new HashSet<>();

    StepsApart(ExecutionEntity execution) {
        add(ModelDuties.of(execution));
        if (spansProcesses(execution)) {
            Sql.ask(
                            DutySession.connection(),
                            "select distinct PROC_DEF_ID_ from ACT_HI_PROCINST where ROOT_PROC_INST_ID_ = ?",
                            row -> row.getString(1),
                            execution.getRootProcessInstanceId())
                    .forEach(id -> add(ModelDuties.of(models().findDeployedProcessDefinitionById(id))));
        }
    }

    /** Returns whether the case involves called processes. */
    static boolean spansProcesses(ExecutionEntity execution) {
        return !execution.getProcessInstanceId().equals(execution.getRootProcessInstanceId())
                || !ModelDuties.of(execution).calls().isEmpty();
    }

    /** Includes the latest versions of called processes, whose constraints apply even before they start. */
    private void add(ModelDuties model) {
        model.separate()
                .forEach((step, others) ->
                        separate.computeIfAbsent(step, key -> new HashSet<>()).addAll(others));
        for (String key : model.calls()) {
            if (called.add(key)) {
                newest(key).ifPresent(definition -> add(ModelDuties.of(definition)));
            }
        }
    }

    private static Optional<ProcessDefinitionEntity> newest(String key) {
        return Optional.ofNullable(Context.getCommandContext()
                        .getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(key, null))
                .map(models()::resolveProcessDefinition);
    }

    private static DeploymentCache models() {
        return Context.getProcessEngineConfiguration().getDeploymentCache();
    }

    /** Returns the steps that this step's performer must not perform. */
    Set<Step> from(Step step) {
        return separate.getOrDefault(step, Set.of());
    }

    boolean binds(Step step) {
        return separate.containsKey(step);
    }

    boolean isEmpty() {
        return separate.isEmpty();
    }
}

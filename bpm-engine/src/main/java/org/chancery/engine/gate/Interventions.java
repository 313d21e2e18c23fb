package org.chancery.engine.gate;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.impl.RuntimeServiceImpl;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.migration.MigrateProcessInstanceCmd;
import org.operaton.bpm.engine.impl.migration.MigrationPlanExecutionBuilderImpl;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.util.ClockUtil;
import org.operaton.bpm.engine.migration.MigrationPlan;
import org.operaton.bpm.engine.migration.MigrationPlanExecutionBuilder;
import org.operaton.bpm.engine.runtime.ProcessInstanceModificationBuilder;

/**
 * Records each modification or migration of a running case as its own transition, before its effects. The engine's
 * history contains only the effects, which would look like steps without a cause.
 */
final class Interventions extends RuntimeServiceImpl {

    private final ModelHashes models;

    Interventions(ModelHashes models) {
        this.models = models;
    }

    @Override
    public ProcessInstanceModificationBuilder createProcessInstanceModification(String processInstanceId) {
        return new ToldModification(commandExecutor, processInstanceId, models);
    }

    @Override
    public MigrationPlanExecutionBuilder newMigration(MigrationPlan plan) {
        return new MigrationPlanExecutionBuilderImpl(commandExecutor, plan) {
            @Override
            public void execute() {
                commandExecutor.execute(new ToldMigration(this, models));
            }
        };
    }

    /** Creates the transition for an intervention in the process by the current actor. */
    static Transition told(String type, ExecutionEntity process, ModelHashes.Model model) {
        InterventionGuard.ask(process);
        return Annotations.of(type, ClockUtil.getCurrentTime().toInstant(), model, process.getRootProcessInstanceId())
                .at(model.key())
                .visit(process.getProcessInstanceId())
                .with("role", role());
    }

    /** Returns the role that permits interventions (administrator or process operator), else the actor's first role. */
    private static String role() {
        return Acting.current()
                .flatMap(actor -> Stream.of(Actor.Role.ADMINISTRATOR, Actor.Role.PROCESS_OPERATOR)
                        .filter(actor::is)
                        .findFirst()
                        .or(() -> actor.roles().stream().sorted().findFirst()))
                .map(Actor.Role::name)
                .orElse(null);
    }

    /** Records each migrated process with its mapping from source to target elements. */
    private static final class ToldMigration extends MigrateProcessInstanceCmd {

        private final ModelHashes models;

        ToldMigration(MigrationPlanExecutionBuilderImpl builder, ModelHashes models) {
            super(builder, false);
            this.models = models;
        }

        @Override
        public Void migrateProcessInstance(
                CommandContext context,
                String processInstanceId,
                MigrationPlan plan,
                ProcessDefinitionEntity target,
                boolean skipJavaSerializationFormatCheck) {
            ExecutionEntity process = context.getExecutionManager().findExecutionById(processInstanceId);
            if (process != null) { // otherwise the engine reports the error
                Annotations.current()
                        .ifPresent(transaction -> transaction.annotate(told(context, process, plan, target)));
            }
            return super.migrateProcessInstance(
                    context, processInstanceId, plan, target, skipJavaSerializationFormatCheck);
        }

        private Transition told(
                CommandContext context, ExecutionEntity process, MigrationPlan plan, ProcessDefinitionEntity target) {
            ModelHashes.Model from = models.process(context, process.getProcessDefinitionId());
            Map<String, Object> elements = new TreeMap<>();
            plan.getInstructions().forEach(one -> elements.put(one.getSourceActivityId(), one.getTargetActivityId()));
            return Interventions.told("migrated", process, models.process(context, target.getId()))
                    .with("from", Map.of("process", from.key(), "version", from.version(), "model", from.hash()))
                    .with("elements", elements);
        }
    }
}

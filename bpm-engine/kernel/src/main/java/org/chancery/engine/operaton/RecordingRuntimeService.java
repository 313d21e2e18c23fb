package org.chancery.engine.operaton;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.spi.record.BusinessTransition;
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
final class RecordingRuntimeService extends RuntimeServiceImpl {

    private final ModelHashCache models;

    RecordingRuntimeService(ModelHashCache models) {
        this.models = models;
    }

    @Override
    public ProcessInstanceModificationBuilder createProcessInstanceModification(String processInstanceId) {
        return new RecordingModificationBuilder(commandExecutor, processInstanceId, models);
    }

    @Override
    public MigrationPlanExecutionBuilder newMigration(MigrationPlan plan) {
        return new MigrationPlanExecutionBuilderImpl(commandExecutor, plan) {
            @Override
            public void execute() {
                commandExecutor.execute(new RecordingMigrationCommand(this, models));
            }
        };
    }

    /** Creates the transition for an intervention in the process by the current actor. */
    static BusinessTransition interventionTransition(
            String type, ExecutionEntity process, BusinessTransition.Model model) {
        InterventionGuard.requireAllowed(process);
        return GateTransactionContext.newTransition(
                        type, ClockUtil.getCurrentTime().toInstant(), model, process.getRootProcessInstanceId())
                .atElement(model.key())
                .withInstance(process.getProcessInstanceId())
                .with("role", currentRole());
    }

    /** Returns the role that permits interventions (administrator or process operator), else the actor's first role. */
    private static String currentRole() {
        return ActorContext.current()
                .flatMap(actor -> Stream.of(Actor.Role.ADMINISTRATOR, Actor.Role.PROCESS_OPERATOR)
                        .filter(actor::hasRole)
                        .findFirst()
                        .or(() -> actor.roles().stream().sorted().findFirst()))
                .map(Actor.Role::name)
                .orElse(null);
    }

    /** Records each migrated process with its mapping from source to target elements. */
    private static final class RecordingMigrationCommand extends MigrateProcessInstanceCmd {

        private final ModelHashCache models;

        RecordingMigrationCommand(MigrationPlanExecutionBuilderImpl builder, ModelHashCache models) {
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
                GateTransactionContext.current()
                        .ifPresent(transaction ->
                                transaction.annotate(migrationTransition(context, process, plan, target)));
            }
            return super.migrateProcessInstance(
                    context, processInstanceId, plan, target, skipJavaSerializationFormatCheck);
        }

        private BusinessTransition migrationTransition(
                CommandContext context, ExecutionEntity process, MigrationPlan plan, ProcessDefinitionEntity target) {
            BusinessTransition.Model from = models.process(context, process.getProcessDefinitionId());
            Map<String, Object> elements = new TreeMap<>();
            plan.getInstructions()
                    .forEach(instruction ->
                            elements.put(instruction.getSourceActivityId(), instruction.getTargetActivityId()));
            return RecordingRuntimeService.interventionTransition(
                            "migrated", process, models.process(context, target.getId()))
                    .with("from", Map.of("process", from.key(), "version", from.version(), "model", from.hash()))
                    .with("elements", elements);
        }
    }
}

package org.chancery.engine.operaton;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.spi.record.BusinessTransition;
import org.operaton.bpm.engine.impl.ProcessInstanceModificationBuilderImpl;
import org.operaton.bpm.engine.impl.cmd.GetActivityInstanceCmd;
import org.operaton.bpm.engine.impl.cmd.ModifyProcessInstanceCmd;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.interceptor.CommandExecutor;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.runtime.ActivityInstance;
import org.operaton.bpm.engine.runtime.ProcessInstanceModificationBuilder;
import org.operaton.bpm.engine.runtime.ProcessInstanceModificationInstantiationBuilder;

/**
 * Records a process modification as it was requested: the cancelled elements, and the elements before, after or on
 * which the case continues.
 */
final class RecordingModificationBuilder extends ProcessInstanceModificationBuilderImpl {

    private static final String CANCELLED = "cancelled";

    private final ModelHashCache models;
    private final Map<String, List<String>> instructions = new TreeMap<>();
    /** Ids of cancelled instances. Their elements are resolved when the command runs. */
    private final List<String> cancelledInstances = new ArrayList<>();

    RecordingModificationBuilder(CommandExecutor executor, String processInstanceId, ModelHashCache models) {
        super(executor, processInstanceId);
        this.models = models;
    }

    private void addInstruction(String member, String element) {
        instructions.computeIfAbsent(member, name -> new ArrayList<>()).add(element);
    }

    @Override
    public ProcessInstanceModificationBuilder cancelActivityInstance(String activityInstanceId) {
        cancelledInstances.add(activityInstanceId);
        return super.cancelActivityInstance(activityInstanceId);
    }

    @Override
    public ProcessInstanceModificationBuilder cancelTransitionInstance(String transitionInstanceId) {
        cancelledInstances.add(transitionInstanceId);
        return super.cancelTransitionInstance(transitionInstanceId);
    }

    @Override
    public ProcessInstanceModificationBuilder cancelAllForActivity(String activityId) {
        addInstruction(CANCELLED, activityId);
        return super.cancelAllForActivity(activityId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startBeforeActivity(String activityId) {
        addInstruction("before", activityId);
        return super.startBeforeActivity(activityId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startBeforeActivity(String activityId, String ancestor) {
        addInstruction("before", activityId);
        return super.startBeforeActivity(activityId, ancestor);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startAfterActivity(String activityId) {
        addInstruction("after", activityId);
        return super.startAfterActivity(activityId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startAfterActivity(String activityId, String ancestor) {
        addInstruction("after", activityId);
        return super.startAfterActivity(activityId, ancestor);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startTransition(String transitionId) {
        addInstruction("on", transitionId);
        return super.startTransition(transitionId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startTransition(String transitionId, String ancestor) {
        addInstruction("on", transitionId);
        return super.startTransition(transitionId, ancestor);
    }

    @Override
    public void execute(boolean writeUserOperationLog, boolean skipCustomListeners, boolean skipIoMappings) {
        setSkipCustomListeners(skipCustomListeners);
        setSkipIoMappings(skipIoMappings);
        commandExecutor.execute(new ModifyProcessInstanceCmd(this, writeUserOperationLog) {
            @Override
            public Void execute(CommandContext context) {
                recordTransition(context);
                return super.execute(context);
            }
        });
    }

    private void recordTransition(CommandContext context) {
        ExecutionEntity process = context.getExecutionManager().findExecutionById(getProcessInstanceId());
        if (process == null) {
            return; // the engine reports the error
        }
        if (!cancelledInstances.isEmpty()) {
            ActivityInstance tree = context.runWithoutAuthorization(new GetActivityInstanceCmd(getProcessInstanceId()));
            cancelledInstances.forEach(instanceId ->
                    findElements(tree, instanceId).forEach(element -> addInstruction(CANCELLED, element)));
        }
        BusinessTransition transition = RecordingRuntimeService.interventionTransition(
                "modified", process, models.process(context, process.getProcessDefinitionId()));
        instructions.forEach(transition::with);
        GateTransactionContext.current().ifPresent(transaction -> transaction.annotate(transition));
    }

    /** Returns the element of the activity or transition instance; empty if there is no such instance. */
    private static Stream<String> findElements(ActivityInstance node, String instanceId) {
        return node.getId().equals(instanceId)
                ? Stream.of(node.getActivityId())
                : Stream.concat(
                        Arrays.stream(node.getChildTransitionInstances())
                                .filter(waiting -> waiting.getId().equals(instanceId))
                                .map(waiting -> waiting.getActivityId()),
                        Arrays.stream(node.getChildActivityInstances())
                                .flatMap(child -> findElements(child, instanceId)));
    }
}

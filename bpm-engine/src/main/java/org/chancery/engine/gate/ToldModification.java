package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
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
final class ToldModification extends ProcessInstanceModificationBuilderImpl {

    private static final String CANCELLED = "cancelled";

    private final ModelHashes models;
    private final Map<String, List<String>> orders = new TreeMap<>();
    /** Ids of cancelled instances. Their elements are resolved when the command runs. */
    private final List<String> visits = new ArrayList<>();

    ToldModification(CommandExecutor executor, String processInstanceId, ModelHashes models) {
        super(executor, processInstanceId);
        this.models = models;
    }

    private void order(String member, String element) {
        orders.computeIfAbsent(member, name -> new ArrayList<>()).add(element);
    }

    @Override
    public ProcessInstanceModificationBuilder cancelActivityInstance(String activityInstanceId) {
        visits.add(activityInstanceId);
        return super.cancelActivityInstance(activityInstanceId);
    }

    @Override
    public ProcessInstanceModificationBuilder cancelTransitionInstance(String transitionInstanceId) {
        visits.add(transitionInstanceId);
        return super.cancelTransitionInstance(transitionInstanceId);
    }

    @Override
    public ProcessInstanceModificationBuilder cancelAllForActivity(String activityId) {
        order(CANCELLED, activityId);
        return super.cancelAllForActivity(activityId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startBeforeActivity(String activityId) {
        order("before", activityId);
        return super.startBeforeActivity(activityId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startBeforeActivity(String activityId, String ancestor) {
        order("before", activityId);
        return super.startBeforeActivity(activityId, ancestor);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startAfterActivity(String activityId) {
        order("after", activityId);
        return super.startAfterActivity(activityId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startAfterActivity(String activityId, String ancestor) {
        order("after", activityId);
        return super.startAfterActivity(activityId, ancestor);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startTransition(String transitionId) {
        order("on", transitionId);
        return super.startTransition(transitionId);
    }

    @Override
    public ProcessInstanceModificationInstantiationBuilder startTransition(String transitionId, String ancestor) {
        order("on", transitionId);
        return super.startTransition(transitionId, ancestor);
    }

    @Override
    public void execute(boolean writeUserOperationLog, boolean skipCustomListeners, boolean skipIoMappings) {
        setSkipCustomListeners(skipCustomListeners);
        setSkipIoMappings(skipIoMappings);
        commandExecutor.execute(new ModifyProcessInstanceCmd(this, writeUserOperationLog) {
            @Override
            public Void execute(CommandContext context) {
                tell(context);
                return super.execute(context);
            }
        });
    }

    private void tell(CommandContext context) {
        ExecutionEntity process = context.getExecutionManager().findExecutionById(getProcessInstanceId());
        if (process == null) {
            return; // the engine reports the error
        }
        if (!visits.isEmpty()) {
            ActivityInstance tree = context.runWithoutAuthorization(new GetActivityInstanceCmd(getProcessInstanceId()));
            visits.forEach(visit -> elements(tree, visit).forEach(element -> order(CANCELLED, element)));
        }
        Transition told =
                Interventions.told("modified", process, models.process(context, process.getProcessDefinitionId()));
        orders.forEach(told::with);
        Annotations.current().ifPresent(transaction -> transaction.annotate(told));
    }

    /** Returns the element of the activity or transition instance; empty if there is no such instance. */
    private static Stream<String> elements(ActivityInstance at, String visit) {
        return at.getId().equals(visit)
                ? Stream.of(at.getActivityId())
                : Stream.concat(
                        Arrays.stream(at.getChildTransitionInstances())
                                .filter(waiting -> waiting.getId().equals(visit))
                                .map(waiting -> waiting.getActivityId()),
                        Arrays.stream(at.getChildActivityInstances()).flatMap(child -> elements(child, visit)));
    }
}

package org.chancery.engine.task;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.model.graph.GraphSearch;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.engine.template.SetDeadlineTask;
import org.chancery.engine.template.StartClockTask;
import org.operaton.bpm.engine.impl.ActivityExecutionTreeMapping;
import org.operaton.bpm.engine.impl.ProcessInstanceModificationBuilderImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.model.bpmn.instance.CatchEvent;
import org.operaton.bpm.model.bpmn.instance.TimerEventDefinition;

/**
 * Sends a case back from an open staff task to a completed one in the same scope. Everything that the case has passed
 * between the two is repeated, so none of it may split or join, call a process, have a lasting effect or set a deadline.
 * Valid only in the transaction that created it.
 */
public final class TaskReturner {
    private final TaskEntity task;
    private final DeploymentResourceCache files;
    private final ProcessMetadata process;
    private final ModelStep source;
    private final List<CaseHistoryService.ActivityRun> history;
    private final Set<String> passed;

    public TaskReturner(TaskEntity task, DeploymentResourceCache files) {
        this.task = task;
        this.files = files;
        this.process = files.process(task.getProcessDefinitionId());
        this.source = process.steps().get(task.getTaskDefinitionKey());
        this.history = new CaseHistoryService(
                        Context.getProcessEngineConfiguration().getProcessEngine())
                .findActivities(task.getProcessInstanceId());
        this.passed = history.stream()
                .map(run -> run.element().split("#")[0]) // a multi-instance body has a suffix
                .collect(Collectors.toSet());
    }

    /** Returns the ids of the tasks to which the case can be sent back, in the model's order. */
    public List<String> findTargets() {
        Set<String> completed = history.stream()
                .filter(run -> run.completed().isPresent())
                .map(CaseHistoryService.ActivityRun::element)
                .collect(Collectors.toSet());
        boolean repeatedScope = Stream.iterate(
                        source, step -> step != null, step -> process.steps().get(step.parent()))
                .anyMatch(ModelStep::multiInstance);
        return repeatedScope || isScopeOpenTwice() || hasRelativeTimer(source)
                ? List.of()
                : process.steps().values().stream()
                        .filter(step -> step != source && isStaffTask(step) && completed.contains(step.id()))
                        .filter(step -> step.parent().equals(source.parent()) && canReturnTo(step))
                        .map(ModelStep::id)
                        .toList();
    }

    /** An event may start a subprocess again while it runs. Its instances share the approvals and answers. */
    private boolean isScopeOpenTwice() {
        ScopeImpl scope = task.getExecution().getActivity().getFlowScope();
        return new ActivityExecutionTreeMapping(Context.getCommandContext(), task.getProcessInstanceId())
                        .getExecutions(scope)
                        .size()
                > 1;
    }

    private boolean canReturnTo(ModelStep target) {
        Set<String> repeated = findRepeated(target.id());
        return repeated.contains(target.id())
                && repeated.stream().map(process.steps()::get).allMatch(this::isRepeatable)
                // Otherwise the target would follow them in a loop, and the case would skip ahead.
                && Stream.concat(repeated.stream(), Stream.of(source.id()))
                        .allMatch(id -> id.equals(target.id()) || isReachableWithout(target.id(), id));
    }

    /** Returns the target and the passed steps on the ways from it to this task; empty if there is no such way. */
    private Set<String> findRepeated(String target) {
        Predicate<String> onTheWay = id -> passed.contains(id) && !id.equals(source.id());
        Set<String> after = new HashSet<>(
                GraphSearch.reachable(Stream.of(target), id -> successors(id).filter(onTheWay)));
        after.retainAll(GraphSearch.reachable(
                predecessors(source.id()).filter(onTheWay),
                id -> id.equals(target) ? Stream.empty() : predecessors(id).filter(onTheWay)));
        return after;
    }

    private boolean isReachableWithout(String target, String avoided) {
        Stream<String> starts = process.steps().values().stream()
                .filter(step -> step.kind() == ModelStep.Kind.START)
                .map(ModelStep::id);
        return GraphSearch.reachable(starts, id -> successors(id).filter(next -> !next.equals(avoided)))
                .contains(target);
    }

    private boolean isRepeatable(ModelStep step) {
        boolean plain = switch (step.tag()) {
            case "exclusiveGateway" -> true;
            case "userTask", "businessRuleTask", "serviceTask", "sendTask" ->
                flowEnds(step.id(), ProcessMetadata.Flow::source, ProcessMetadata.Flow::target)
                                .count()
                        == 1;
            default -> false;
        };
        return plain
                && !step.multiInstance()
                && !step.lasting()
                && !hasRelativeTimer(step)
                && step.template().filter(TaskReturner::setsDeadline).isEmpty();
    }

    private static boolean setsDeadline(TemplateTask template) {
        return template instanceof SetDeadlineTask || template instanceof StartClockTask clock && clock.restart();
    }

    /** Such a timer would start again with its step. */
    private boolean hasRelativeTimer(ModelStep step) {
        return boundaryEvents(step.id())
                .filter(ModelStep::interrupting)
                .flatMap(
                        event -> task
                                .getBpmnModelInstance()
                                .<CatchEvent>getModelElementById(event.id())
                                .getEventDefinitions()
                                .stream())
                .anyMatch(event -> event instanceof TimerEventDefinition timer && timer.getTimeDate() == null);
    }

    private boolean isStaffTask(ModelStep step) {
        return !process.taskGroups().getOrDefault(step.id(), Set.of()).isEmpty();
    }

    private Stream<String> successors(String id) {
        return Stream.concat(
                flowEnds(id, ProcessMetadata.Flow::source, ProcessMetadata.Flow::target),
                boundaryEvents(id).map(ModelStep::id));
    }

    private Stream<String> predecessors(String id) {
        ModelStep step = process.steps().get(id);
        return step.kind() == ModelStep.Kind.BOUNDARY
                ? Stream.of(step.reference())
                : flowEnds(id, ProcessMetadata.Flow::target, ProcessMetadata.Flow::source);
    }

    private Stream<String> flowEnds(
            String id, Function<ProcessMetadata.Flow, String> near, Function<ProcessMetadata.Flow, String> far) {
        return process.flows().stream()
                .filter(flow -> near.apply(flow).equals(id))
                .map(far);
    }

    private Stream<ModelStep> boundaryEvents(String id) {
        return process.steps().values().stream()
                .filter(step -> step.kind() == ModelStep.Kind.BOUNDARY
                        && step.reference().equals(id));
    }

    /**
     * @param target one of {@link #findTargets}
     * @return the id of the new task; empty if it starts asynchronously
     */
    public Optional<String> sendBack(Connection connection, String target) {
        ExecutionEntity execution = task.getExecution();
        Set<String> repeated = findRepeated(target);
        CaseEventRecorder events = new CaseEventRecorder(connection, execution.getRootProcessInstanceId());
        events.add(events.newProgressTransition("sent-back")
                .atElement(source.id())
                .withInstance(execution.getActivityInstanceId())
                .with("to", target));
        SeparationOfDutiesCheck separation = new SeparationOfDutiesCheck(execution);
        separation.voidSteps(
                Stream.concat(repeated.stream(), Stream.of(source.id())).toList());
        separation.onSentBack(
                source.id(), repeated, ActorContext.current().orElseThrow().personId());
        findAnswersOnlyGivenAfter(target, repeated).stream()
                .filter(execution::hasVariable)
                .forEach(name -> execution.setVariable(name, null));

        // The runtime service would record an operator's intervention.
        new ProcessInstanceModificationBuilderImpl(Context.getCommandContext(), task.getProcessInstanceId())
                .startBeforeActivity(target)
                .cancelActivityInstance(execution.getActivityInstanceId())
                .execute();
        return Context.getCommandContext().getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream()
                .filter(created -> !created.isDeleted() && target.equals(created.getTaskDefinitionKey()))
                .map(TaskEntity::getId)
                .findFirst();
    }

    /** Returns the public fields that only the repeated staff tasks after the target can set, such as an approval. */
    private Set<String> findAnswersOnlyGivenAfter(String target, Set<String> repeated) {
        List<String> otherForms = new ArrayList<>(process.startForm().stream().toList());
        List<String> laterForms = new ArrayList<>();
        process.taskForms().forEach((id, form) -> {
            boolean later = repeated.contains(id)
                    && !id.equals(target)
                    && isStaffTask(process.steps().get(id));
            (later ? laterForms : otherForms).add(form);
        });
        Set<String> answers = editableFields(laterForms);
        answers.removeAll(editableFields(otherForms));
        process.templates()
                .values()
                .forEach(template -> answers.removeAll(template.outputs().keySet()));
        return answers;
    }

    private Set<String> editableFields(List<String> forms) {
        return forms.stream()
                .flatMap(form -> files.form(task.getProcessDefinitionId(), form).fields().stream())
                .filter(field -> !field.readOnly() && !field.personal())
                .map(FormField::key)
                .collect(Collectors.toCollection(HashSet::new));
    }
}

package org.chancery.engine.task;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.model.SeparationRule;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.bpmn.behavior.ExternalTaskActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.behavior.UserTaskActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.task.TaskDefinition;
import org.operaton.bpm.engine.impl.util.xml.Element;

/**
 * Adds a {@link DutyGuard} to every user task, a {@link WorkerGuard} to every external task, and a
 * {@link DefectsNotice} where the model declares one. They are built-in listeners, so callers cannot skip them.
 */
public final class DutyParseListener extends AbstractBpmnParseListener {

    private final TaskListener guard = new DutyGuard();
    private final ExecutionListener notice = new DefectsNotice();

    @Override
    public void parseUserTask(Element element, ScopeImpl scope, ActivityImpl activity) {
        TaskDefinition task = ((UserTaskActivityBehavior) activity.getActivityBehavior()).getTaskDefinition();
        task.addBuiltInTaskListener(TaskListener.EVENTNAME_ASSIGNMENT, guard);
        task.addBuiltInTaskListener(TaskListener.EVENTNAME_COMPLETE, guard);
    }

    @Override
    public void parseProcess(Element process, ProcessDefinitionEntity definition) {
        Map<Step, Set<Step>> separate = new HashMap<>();
        Set<String> calls = new HashSet<>();
        Set<String> answers = new HashSet<>();
        all(process).forEach(element -> {
            String id = element.attribute("id");
            named(element, SeparationRule.SEPARATE_FROM).forEach(name -> {
                Step own = new Step(definition.getKey(), id);
                Step other = Step.named(name, definition.getKey());
                separate.computeIfAbsent(own, key -> new HashSet<>()).add(other);
                separate.computeIfAbsent(other, key -> new HashSet<>()).add(own);
            });
            if (element.getTagName().equals("callActivity")) {
                calls.add(element.attribute("calledElement", ""));
            }
            Set<String> answering = named(element, SeparationRule.DEFECTS_NOTICE);
            answers.addAll(answering);
            if (!answering.isEmpty()) {
                activity(definition, id)
                        .ifPresent(gives -> gives.addBuiltInListener(ExecutionListener.EVENTNAME_START, notice));
            }
        });
        steps(definition)
                .filter(step -> step.getActivityBehavior() instanceof ExternalTaskActivityBehavior)
                .forEach(step ->
                        step.addBuiltInListener(ExecutionListener.EVENTNAME_END, new WorkerGuard(step.getId())));
        definition.setProperty(ModelDuties.PROPERTY, new ModelDuties(separate, calls, answers));
    }

    private static Stream<ActivityImpl> steps(ScopeImpl scope) {
        return scope.getActivities().stream().flatMap(step -> Stream.concat(Stream.of(step), steps(step)));
    }

    private static Optional<ActivityImpl> activity(ProcessDefinitionEntity definition, String id) {
        return Optional.ofNullable(definition.findActivity(id));
    }

    private static Stream<Element> all(Element element) {
        return Stream.concat(Stream.of(element), element.elements().stream().flatMap(DutyParseListener::all));
    }

    /** Returns the ids listed in the element's own extension properties with this name. */
    private static Set<String> named(Element holder, String property) {
        Set<String> ids = new HashSet<>();
        holder.elements().stream()
                .filter(child -> child.getTagName().equals("extensionElements"))
                .flatMap(DutyParseListener::all)
                .filter(at -> at.getTagName().equals("property") && property.equals(at.attribute("name")))
                .forEach(at -> ids.addAll(PublicFacts.names(at.attribute("value", ""))));
        return ids;
    }
}

package org.chancery.engine.task;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.PartyRule;
import org.chancery.engine.model.SeparationRule;
import org.chancery.engine.model.graph.BpmnDom;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.Expression;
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
 * Adds a {@link UserTaskGuard} to every user task, a {@link ExternalTaskGuard} to every external task, and a
 * {@link CorrectionNoticeGuard} where the model declares one. They are built-in listeners, so callers cannot skip them.
 */
public final class TaskGuardParseListener extends AbstractBpmnParseListener {

    private final TaskListener guard = new UserTaskGuard();
    private final ExecutionListener noticeGuard = new CorrectionNoticeGuard();

    @Override
    public void parseUserTask(Element element, ScopeImpl scope, ActivityImpl activity) {
        TaskDefinition task = ((UserTaskActivityBehavior) activity.getActivityBehavior()).getTaskDefinition();
        task.addBuiltInTaskListener(TaskListener.EVENTNAME_ASSIGNMENT, guard);
        task.addBuiltInTaskListener(TaskListener.EVENTNAME_COMPLETE, guard);
        if (!propertyValues(element, PartyRule.PARTY).isEmpty()) {
            task.addBuiltInTaskListener(TaskListener.EVENTNAME_CREATE, new PartyTaskListener());
        }
        if (!propertyValues(element, SeparationRule.DRAWN_BY).isEmpty()) {
            task.addBuiltInTaskListener(TaskListener.EVENTNAME_CREATE, new DrawnTaskListener());
        }
        for (String variable : propertyValues(element, SeparationRule.SUBGROUP_FROM)) {
            List<Expression> groups = List.copyOf(task.getCandidateGroupIdExpressions());
            task.getCandidateGroupIdExpressions().clear();
            groups.forEach(group ->
                    task.addCandidateGroupIdExpression(new SubgroupExpression(group.getExpressionText(), variable)));
        }
    }

    @Override
    public void parseProcess(Element process, ProcessDefinitionEntity definition) {
        Map<ProcessStepRef, Set<ProcessStepRef>> separate = new HashMap<>();
        Set<String> calls = new HashSet<>();
        Set<String> responseTasks = new HashSet<>();
        Map<String, String> parties = new HashMap<>();
        Map<String, String> lots = new HashMap<>();
        walk(process).forEach(element -> {
            String id = element.attribute("id");
            propertyValues(element, PartyRule.PARTY).forEach(party -> parties.put(id, party));
            propertyValues(element, SeparationRule.DRAWN_BY).forEach(variable -> lots.put(id, variable));
            propertyValues(element, SeparationRule.SEPARATE_FROM).forEach(name -> {
                ProcessStepRef own = new ProcessStepRef(definition.getKey(), id);
                ProcessStepRef other = ProcessStepRef.parse(name, definition.getKey());
                separate.computeIfAbsent(own, key -> new HashSet<>()).add(other);
                separate.computeIfAbsent(other, key -> new HashSet<>()).add(own);
            });
            if (element.getTagName().equals("callActivity")) {
                calls.add(element.attribute("calledElement", ""));
            }
            Set<String> responses = propertyValues(element, SeparationRule.CORRECTION_NOTICE);
            responseTasks.addAll(responses);
            if (!responses.isEmpty()) {
                findActivity(definition, id)
                        .ifPresent(noticeStep ->
                                noticeStep.addBuiltInListener(ExecutionListener.EVENTNAME_START, noticeGuard));
            }
        });
        allActivities(definition)
                .filter(step -> step.getActivityBehavior() instanceof ExternalTaskActivityBehavior)
                .forEach(step ->
                        step.addBuiltInListener(ExecutionListener.EVENTNAME_END, new ExternalTaskGuard(step.getId())));
        definition.setProperty(
                TaskConstraints.PROPERTY, new TaskConstraints(separate, calls, responseTasks, parties, lots));
    }

    private static Stream<ActivityImpl> allActivities(ScopeImpl scope) {
        return scope.getActivities().stream().flatMap(step -> Stream.concat(Stream.of(step), allActivities(step)));
    }

    private static Optional<ActivityImpl> findActivity(ProcessDefinitionEntity definition, String id) {
        return Optional.ofNullable(definition.findActivity(id));
    }

    private static Stream<Element> walk(Element element) {
        return Stream.concat(Stream.of(element), element.elements().stream().flatMap(TaskGuardParseListener::walk));
    }

    /** Returns the ids listed in the element's own extension properties with this name. */
    private static Set<String> propertyValues(Element owner, String property) {
        Set<String> ids = new HashSet<>();
        owner.elements().stream()
                .filter(child -> child.getTagName().equals("extensionElements"))
                .flatMap(TaskGuardParseListener::walk)
                .filter(node -> node.getTagName().equals("property") && property.equals(node.attribute("name")))
                .forEach(node -> ids.addAll(BpmnDom.parseNames(node.attribute("value", ""))));
        return ids;
    }
}

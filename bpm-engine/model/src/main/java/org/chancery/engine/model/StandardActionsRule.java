package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.task.StandardAction;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** Requires {@code standardActions} to name known actions, on a process or on a department's task. */
final class StandardActionsRule implements ModelRule.ElementRule {

    /** Extension property: the only standard actions that are allowed, or {@code none}. A task's replaces its process's. */
    static final String PROPERTY = "standardActions";

    private static final List<String> NAMES = Stream.of(StandardAction.values())
            .map(StandardAction::propertyValue)
            .toList();

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element) {
        return BpmnDom.property(element, PROPERTY).stream()
                .filter(value -> !BpmnDom.is(element, "process") && !isStaffTask(element)
                        || !value.equals("none") && !NAMES.containsAll(BpmnDom.parseNames(value)))
                .map(value -> finding(
                        file,
                        element,
                        "model.standard-actions",
                        Map.of("value", value, "known", String.join(", ", NAMES))));
    }

    static Set<StandardAction> parse(Element step) {
        if (!isStaffTask(step)) {
            return Set.of();
        }
        Optional<String> allowed = Stream.iterate(
                        step, Objects::nonNull, at -> at.getParentNode() instanceof Element parent ? parent : null)
                .flatMap(at -> BpmnDom.property(at, PROPERTY).stream())
                .findFirst();
        return Stream.of(StandardAction.values())
                .filter(action -> allowed.map(names -> BpmnDom.parseNames(names).contains(action.propertyValue()))
                        .orElse(true))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isStaffTask(Element element) {
        return BpmnDom.is(element, "userTask")
                && BpmnDom.extension(element, "candidateGroups").isPresent();
    }
}

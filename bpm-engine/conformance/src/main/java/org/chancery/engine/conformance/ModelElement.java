package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Set;

/**
 * What a model says about the rows that one of its elements needs.
 *
 * @param hasListeners whether its process runs handlers in Java between steps, which do not declare what they set
 * @param groups the candidate groups of a user task; empty if it has none, or an expression computes them
 * @param form the id of a user task's form
 * @param loopVariable the variable that holds each instance's entry of a collection; empty if it has none
 * @param suppliedNames the variables that its worker, message or error sets
 * @param resultVariable that of its decision; empty if it has none
 * @param handler the name of the handler or task template that it calls; empty if it calls none
 * @param properties that handler's
 */
public record ModelElement(
        boolean isUserTask,
        boolean isTimer,
        boolean isSubprocess,
        boolean hasListeners,
        Set<String> groups,
        String form,
        String loopVariable,
        Set<String> suppliedNames,
        String resultVariable,
        String handler,
        Map<String, String> properties) {

    static ModelElement of(ProcessModel model, ProcessNode node) {
        Set<String> groups = node.assignment().groups();
        return new ModelElement(
                node.is(ProcessNode.Kind.USER),
                node.isTriggeredBy(ProcessNode.Trigger.TIMER),
                node.is(ProcessNode.Kind.SUBPROCESS) || node.is(ProcessNode.Kind.EVENT_SUBPROCESS),
                model.sources().hasListeners(),
                groups.stream().anyMatch(group -> group.contains("{")) ? Set.of() : groups,
                node.assignment().form(),
                node.multiInstance()
                        .map(ProcessNode.MultiInstance::elementVariable)
                        .orElse(""),
                model.sources().byElement().getOrDefault(node.id(), Set.of()),
                node.decisionCall().result(),
                node.handlerCall().map(ProcessNode.HandlerCall::name).orElse(""),
                node.handlerCall().map(ProcessNode.HandlerCall::properties).orElse(Map.of()));
    }
}

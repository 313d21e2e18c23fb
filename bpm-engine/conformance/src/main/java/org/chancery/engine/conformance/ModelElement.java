package org.chancery.engine.conformance;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a model says about the rows that one of its elements needs.
 *
 * @param setsAnything whether a listener or handler in Java may run, which does not declare what it sets
 * @param groups the candidate groups of a user task; empty if it has none, or an expression computes them
 * @param form the id of a user task's form
 * @param loopVariable the variable that holds each instance's entry of a collection; empty if it has none
 * @param suppliedNames the words among which are the names of the variables that it may set, besides those of a form
 */
public record ModelElement(
        boolean isUserTask,
        boolean isTimer,
        boolean isSubprocess,
        boolean setsAnything,
        Set<String> groups,
        String form,
        String loopVariable,
        Set<String> suppliedNames) {
    /** The properties that name what a step pays or writes, and so never what it sets. Only a read sets its values. */
    private static final String INPUT_PROPERTIES =
            "amount|settledAmount|currency|account|(from|to)Account|payee.*|entryKey|(entry|personal)Values";

    private static final String TEMPLATES_WITHOUT_PROPERTIES = "awaitFinality|reopenCase";

    static ModelElement of(ProcessModel model, ProcessNode node) {
        Set<String> groups = node.assignment().groups();
        return new ModelElement(
                node.is(ProcessNode.Kind.USER),
                node.isTriggeredBy(ProcessNode.Trigger.TIMER),
                node.is(ProcessNode.Kind.SUBPROCESS) || node.is(ProcessNode.Kind.EVENT_SUBPROCESS),
                model.sources().hasListeners()
                        || node.handlerCall()
                                .filter(call -> call.properties().isEmpty()
                                        && !call.name().matches(TEMPLATES_WITHOUT_PROPERTIES))
                                .isPresent(),
                groups.stream().anyMatch(group -> group.contains("{")) ? Set.of() : groups,
                node.assignment().form(),
                node.multiInstance()
                        .map(ProcessNode.MultiInstance::elementVariable)
                        .orElse(""),
                findSuppliedNames(model, node));
    }

    private static Set<String> findSuppliedNames(ProcessModel model, ProcessNode node) {
        Set<String> names = new HashSet<>(model.sources().supplied());
        names.add(node.decisionCall().result());
        node.handlerCall()
                .ifPresent(call -> call.properties().forEach((property, value) -> {
                    if (!property.matches(INPUT_PROPERTIES)
                            || call.name().equals("findEntry") && property.endsWith("Values")) {
                        names.addAll(List.of(value.split("\\W+")));
                    }
                }));
        return names;
    }
}

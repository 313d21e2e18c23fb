package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a model says about the rows that one of its elements needs.
 *
 * @param groups the candidate groups of a user task; empty if it has none, or an expression computes them
 * @param form the id of a user task's form
 * @param loopVariable the variable that holds each instance's entry of a collection; empty if it has none
 * @param suppliedNames the words among which are the names of the variables that it may set, besides those of a form
 */
public record ModelElement(
        boolean isUserTask,
        boolean isTimer,
        Set<String> groups,
        String form,
        String loopVariable,
        Set<String> suppliedNames) {
    /** The properties that name what a step pays or writes, and so never what it sets. Only a read sets its values. */
    private static final String INPUT_PROPERTIES =
            "amount|settledAmount|currency|account|(from|to)Account|payee.*|entryKey|(entry|personal)Values";

    static ModelElement of(ProcessModel model, ProcessNode node) {
        Set<String> groups = node.assignment().groups();
        return new ModelElement(
                node.is(ProcessNode.Kind.USER),
                node.isTriggeredBy(ProcessNode.Trigger.TIMER),
                groups.stream().anyMatch(group -> group.contains("{")) ? Set.of() : groups,
                node.assignment().form(),
                node.multiInstance()
                        .map(ProcessNode.MultiInstance::elementVariable)
                        .orElse(""),
                Stream.concat(
                                Stream.concat(
                                        model.sources().supplied().stream(),
                                        Stream.of(node.decisionCall().result())),
                                node.handlerCall().stream()
                                        .flatMap(call -> call.properties().entrySet().stream()
                                                .filter(property -> call.name().equals("findEntry")
                                                                && property.getKey()
                                                                        .endsWith("Values")
                                                        || !property.getKey().matches(INPUT_PROPERTIES)))
                                        .map(Map.Entry::getValue)
                                        .flatMap(value -> Stream.of(value.split("[^\\w]+"))))
                        .collect(Collectors.toSet()));
    }
}

package org.chancery.engine.conformance;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.operaton.bpm.model.xml.instance.DomElement;

/**
 * Where the variables of a process may come from, besides forms and the handlers of its steps.
 *
 * @param computed the variables that mappings and decisions set
 * @param supplied the variables that workers, waiting steps, messages, errors, escalations and the legal clock may set
 * @param hasListeners whether a handler, which may set any variable, also runs between steps
 */
record VariableSources(Set<String> computed, Set<String> supplied, boolean hasListeners) {

    static VariableSources parse(DomElement process, Collection<ProcessNode> nodes) {
        Set<String> computed = new HashSet<>();
        for (ProcessNode node : nodes) {
            computed.add(node.decisionCall().result());
            node.mappings().stream()
                    .filter(mapping -> !mapping.kind().equals(VariableMapping.IN))
                    .forEach(mapping -> computed.add(mapping.name()));
        }
        Set<String> supplied = new HashSet<>(Set.of("promisedDue", "statutoryDue", "calendarProvisional"));
        ModelDom.walk(process).forEach(element -> {
            Stream.of("errorCodeVariable", "errorMessageVariable", "escalationCodeVariable")
                    .forEach(name -> supplied.add(ModelDom.extension(element, name)));
            if (ModelDom.attribute(element, "name").matches("workerResults|messageFields|responseValues")) {
                String targets = ModelDom.attribute(element, "value").replaceAll("=[^,]*", "");
                supplied.addAll(List.of(targets.split("[,\\s]+")));
            }
        });
        return new VariableSources(
                computed,
                supplied,
                ModelDom.walk(process)
                        .anyMatch(element -> element.getLocalName().endsWith("Listener")
                                && !ModelDom.attribute(element, "delegateExpression")
                                        .isEmpty()));
    }
}

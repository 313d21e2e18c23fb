package org.chancery.engine.conformance;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.operaton.bpm.model.xml.instance.DomElement;

/**
 * Where the variables of a process may come from, besides forms and the handlers of its steps.
 *
 * @param computed the variables that mappings and decisions set
 * @param supplied the variables that workers, waiting steps, messages, errors, escalations and the legal clock may set
 * @param byElement the same by the id of the element that declares them, without those of the legal clock
 * @param hasListeners whether a handler, which may set any variable, also runs between steps
 */
record VariableSources(
        Set<String> computed, Set<String> supplied, Map<String, Set<String>> byElement, boolean hasListeners) {

    static final Set<String> LEGAL_CLOCK = Set.of("promisedDue", "statutoryDue", "calendarProvisional");

    static VariableSources parse(DomElement process, Collection<ProcessNode> nodes) {
        Set<String> computed = new HashSet<>();
        for (ProcessNode node : nodes) {
            computed.add(node.decisionCall().result());
            node.mappings().stream()
                    .filter(mapping -> !mapping.kind().equals(VariableMapping.IN))
                    .forEach(mapping -> computed.add(mapping.name()));
        }
        Set<String> supplied = new HashSet<>(LEGAL_CLOCK);
        Set<String> ids = nodes.stream().map(ProcessNode::id).collect(Collectors.toSet());
        Map<String, Set<String>> byElement = new HashMap<>();
        ModelDom.walk(process).forEach(element -> {
            Set<String> names = findSuppliedNames(element);
            supplied.addAll(names);
            Stream.iterate(element, Objects::nonNull, DomElement::getParentElement)
                    .map(enclosing -> ModelDom.attribute(enclosing, "id"))
                    .filter(ids::contains)
                    .findFirst()
                    .ifPresent(id ->
                            byElement.computeIfAbsent(id, _ -> new HashSet<>()).addAll(names));
        });
        return new VariableSources(
                computed,
                supplied,
                byElement,
                ModelDom.walk(process)
                        .anyMatch(element -> element.getLocalName().endsWith("Listener")
                                && !ModelDom.attribute(element, "delegateExpression")
                                        .isEmpty()));
    }

    private static Set<String> findSuppliedNames(DomElement element) {
        Set<String> names = new HashSet<>();
        Stream.of("errorCodeVariable", "errorMessageVariable", "escalationCodeVariable")
                .forEach(name -> names.add(ModelDom.extension(element, name)));
        if (ModelDom.attribute(element, "name").matches("workerResults|messageFields|responseValues")) {
            String targets = ModelDom.attribute(element, "value").replaceAll("=[^,]*", "");
            names.addAll(List.of(targets.split("[,\\s]+")));
        }
        return names;
    }
}

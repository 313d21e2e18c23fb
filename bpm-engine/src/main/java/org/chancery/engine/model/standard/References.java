package org.chancery.engine.model.standard;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/**
 * Checks that references resolve to elements of the right type (§15.3.2); the engine ignores most of them. Flows and
 * boundary events have their own rules. The deployment rules check errors, forms, decisions and called processes.
 */
final class References {

    private static final Predicate<Element> ANY = at -> true;

    /** The expected target type, by name of the referring attribute or child element. */
    private static final Map<String, Predicate<Element>> KINDS = Map.ofEntries(
            Map.entry("messageRef", kind("message")),
            Map.entry("inMessageRef", kind("message")),
            Map.entry("outMessageRef", kind("message")),
            Map.entry("signalRef", kind("signal")),
            Map.entry("escalationRef", kind("escalation")),
            Map.entry("processRef", kind("process")),
            Map.entry("operationRef", kind("operation")),
            Map.entry("interfaceRef", kind("interface")),
            Map.entry("resourceRef", kind("resource")),
            Map.entry("dataObjectRef", kind("dataObject")),
            Map.entry("dataStoreRef", kind("dataStore")),
            Map.entry("itemRef", kind("itemDefinition")),
            Map.entry("itemSubjectRef", kind("itemDefinition")),
            Map.entry("categoryValueRef", kind("categoryValue")),
            Map.entry("dataInputRefs", kind("dataInput")),
            Map.entry("dataOutputRefs", kind("dataOutput")),
            Map.entry("incoming", kind("sequenceFlow")),
            Map.entry("outgoing", kind("sequenceFlow")),
            Map.entry("eventDefinitionRef", at -> at.getLocalName().endsWith("EventDefinition")),
            Map.entry("flowNodeRef", Node::isFlowNode),
            Map.entry("activityRef", Node::isFlowNode),
            Map.entry("sourceRef", ANY),
            Map.entry("targetRef", ANY),
            Map.entry("bpmnElement", ANY));

    private References() {}

    static void check(Definitions file, Faults faults) {
        for (Element at : file.elements()) {
            if (Bpmn.is(at, "sequenceFlow")) {
                continue;
            }
            Bpmn.attributes(at)
                    .filter(attribute -> attribute.getNamespaceURI() == null)
                    .forEach(attribute -> follow(file, at, attribute.getLocalName(), attribute.getNodeValue(), faults));
            if (Bpmn.MODEL.equals(at.getNamespaceURI()) && KINDS.containsKey(at.getLocalName())) {
                follow(file, at, at.getLocalName(), at.getTextContent(), faults);
            }
        }
    }

    private static void follow(Definitions file, Element at, String name, String reference, Faults faults) {
        if (!KINDS.containsKey(name) || file.isImported(at, reference) || isType(name, reference)) {
            return;
        }
        Optional<Element> named = file.find(reference);
        if (named.isEmpty()) {
            faults.add(at, name.equals("bpmnElement") ? shape(file, at) : "bpmn.dangling", reference.strip());
        } else if (!KINDS.get(name).test(named.get())) {
            faults.add(at, "bpmn.wrong-reference", reference.strip());
        } else if (name.equals("flowNodeRef")
                && !Definitions.processOf(at).equals(Definitions.processOf(named.get()))) {
            faults.add(at, "bpmn.lane", reference.strip()); // §10.8
        }
    }

    /** The engine reads a diagram's shapes only if the diagram's own element exists. */
    private static String shape(Definitions file, Element at) {
        boolean read = at.getParentNode() instanceof Element plane
                && file.find(plane.getAttribute("bpmnElement")).isPresent();
        return read ? "unrunnable.stale-shape" : "advice.stale-drawing";
    }

    /** Some tools write {@code xsd:string} in place of an item definition, without an import. */
    private static boolean isType(String name, String reference) {
        return name.startsWith("item") && reference.contains(":");
    }

    private static Predicate<Element> kind(String name) {
        return at -> Bpmn.is(at, name);
    }
}

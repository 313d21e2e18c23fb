package org.chancery.engine.model.lint;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.w3c.dom.Element;

/**
 * Checks that references resolve to elements of the right type (§15.3.2); the engine ignores most of them. Flows and
 * boundary events have their own rules. The deployment rules check errors, forms, decisions and called processes.
 */
final class ReferenceLintRule {

    private static final Predicate<Element> ANY = element -> true;

    /** The expected target type, by name of the referring attribute or child element. */
    private static final Map<String, Predicate<Element>> KINDS = Map.ofEntries(
            Map.entry("messageRef", ofKind("message")),
            Map.entry("inMessageRef", ofKind("message")),
            Map.entry("outMessageRef", ofKind("message")),
            Map.entry("signalRef", ofKind("signal")),
            Map.entry("escalationRef", ofKind("escalation")),
            Map.entry("processRef", ofKind("process")),
            Map.entry("operationRef", ofKind("operation")),
            Map.entry("interfaceRef", ofKind("interface")),
            Map.entry("resourceRef", ofKind("resource")),
            Map.entry("dataObjectRef", ofKind("dataObject")),
            Map.entry("dataStoreRef", ofKind("dataStore")),
            Map.entry("itemRef", ofKind("itemDefinition")),
            Map.entry("itemSubjectRef", ofKind("itemDefinition")),
            Map.entry("categoryValueRef", ofKind("categoryValue")),
            Map.entry("dataInputRefs", ofKind("dataInput")),
            Map.entry("dataOutputRefs", ofKind("dataOutput")),
            Map.entry("incoming", ofKind("sequenceFlow")),
            Map.entry("outgoing", ofKind("sequenceFlow")),
            Map.entry("eventDefinitionRef", element -> element.getLocalName().endsWith("EventDefinition")),
            Map.entry("flowNodeRef", BpmnNode::isFlowNode),
            Map.entry("activityRef", BpmnNode::isFlowNode),
            Map.entry("sourceRef", ANY),
            Map.entry("targetRef", ANY),
            Map.entry("bpmnElement", ANY));

    private ReferenceLintRule() {}

    static void check(BpmnDefinitions file, LintReport report) {
        for (Element element : file.elements()) {
            if (BpmnDom.is(element, "sequenceFlow")) {
                continue;
            }
            BpmnDom.attributes(element)
                    .filter(attribute -> attribute.getNamespaceURI() == null)
                    .forEach(attribute ->
                            checkReference(file, element, attribute.getLocalName(), attribute.getNodeValue(), report));
            if (BpmnDom.MODEL.equals(element.getNamespaceURI()) && KINDS.containsKey(element.getLocalName())) {
                checkReference(file, element, element.getLocalName(), element.getTextContent(), report);
            }
        }
    }

    private static void checkReference(
            BpmnDefinitions file, Element element, String name, String reference, LintReport report) {
        if (!KINDS.containsKey(name) || file.isImported(element, reference) || isType(name, reference)) {
            return;
        }
        Optional<Element> target = file.find(reference);
        if (target.isEmpty()) {
            report.add(
                    element,
                    name.equals("bpmnElement") ? staleShapeCode(file, element) : "bpmn.dangling",
                    reference.strip());
        } else if (!KINDS.get(name).test(target.get())) {
            report.add(element, "bpmn.wrong-reference", reference.strip());
        } else if (name.equals("flowNodeRef")
                && !BpmnDefinitions.processOf(element).equals(BpmnDefinitions.processOf(target.get()))) {
            report.add(element, "bpmn.lane", reference.strip()); // §10.8
        }
    }

    /** The engine reads a diagram's shapes only if the diagram's own element exists. */
    private static String staleShapeCode(BpmnDefinitions file, Element element) {
        boolean read = element.getParentNode() instanceof Element plane
                && file.find(plane.getAttribute("bpmnElement")).isPresent();
        return read ? "unrunnable.stale-shape" : "advice.stale-drawing";
    }

    /** Some tools write {@code xsd:string} in place of an item definition, without an import. */
    private static boolean isType(String name, String reference) {
        return name.startsWith("item") && reference.contains(":");
    }

    private static Predicate<Element> ofKind(String name) {
        return element -> BpmnDom.is(element, name);
    }
}

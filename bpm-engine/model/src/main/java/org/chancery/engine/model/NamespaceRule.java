package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Requires each element to use the namespace expected at its position, and allows only one extension namespace.
 * Operaton matches elements by local name and prefers another namespace for extension attributes, so it could otherwise
 * execute something that the rules did not check.
 */
final class NamespaceRule implements ModelRule {

    private static final Set<String> FORBIDDEN_NAMESPACES = Set.of(
            "http://operaton.org/schema/1.0/bpmn", "http://operaton.org/schema/1.0/dmn", "http://activiti.org/bpmn");

    /** Diagram interchange namespaces (BPMN 2.0 §12.2), from which the engine reads only coordinates. */
    private static final Set<String> DIAGRAM_NAMESPACES = Set.of(
            "http://www.omg.org/spec/BPMN/20100524/DI",
            "http://www.omg.org/spec/DD/20100524/DI",
            "http://www.omg.org/spec/DD/20100524/DC");

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return Stream.concat(
                files.processes().stream()
                        .flatMap(file -> Stream.concat(checkElements(file, file.root()), checkAttributes(file))),
                files.decisions().stream()
                        .flatMap(file -> Stream.concat(
                                BpmnDom.walk(file.root()).flatMap(element -> checkNamespace(file, element, element)),
                                checkAttributes(file))));
    }

    private static Stream<Finding> checkAttributes(ModelFile file) {
        return BpmnDom.walk(file.root())
                .flatMap(element ->
                        BpmnDom.attributes(element).flatMap(attribute -> checkNamespace(file, element, attribute)));
    }

    private static Stream<Finding> checkNamespace(ModelFile file, Element element, Node node) {
        return FORBIDDEN_NAMESPACES.contains(String.valueOf(node.getNamespaceURI()))
                ? Stream.of(finding(file, element, "model.namespace", details(node)))
                : Stream.empty();
    }

    /** The children of a rejected element are not checked. */
    private static Stream<Finding> checkElements(ModelFile file, Element element) {
        return hasExpectedNamespace(element)
                ? BpmnDom.children(element).flatMap(child -> checkElements(file, child))
                : Stream.of(finding(file, element, errorCode(element), details(element)));
    }

    /** A misplaced extension would be treated as a BPMN element. */
    private static String errorCode(Element element) {
        return BpmnDom.EXTENSIONS.equals(element.getNamespaceURI()) ? "model.extension-place" : "model.namespace";
    }

    private static boolean hasExpectedNamespace(Element element) {
        String namespace = String.valueOf(element.getNamespaceURI());
        if (!(element.getParentNode() instanceof Element parent)) {
            return BpmnDom.is(element, "definitions");
        }
        if (BpmnDom.EXTENSIONS.equals(parent.getNamespaceURI()) || BpmnDom.is(parent, "extensionElements")) {
            return BpmnDom.EXTENSIONS.equals(namespace);
        }
        if (BpmnDom.MODEL.equals(parent.getNamespaceURI())) {
            boolean diagram = "BPMNDiagram".equals(element.getLocalName()) && BpmnDom.is(parent, "definitions");
            return BpmnDom.MODEL.equals(namespace) || diagram && DIAGRAM_NAMESPACES.contains(namespace);
        }
        return DIAGRAM_NAMESPACES.contains(namespace);
    }

    private static Map<String, Object> details(Node node) {
        return Map.of(
                "name",
                node.getNodeName(),
                "namespace",
                Optional.ofNullable(node.getNamespaceURI()).orElse("-"));
    }
}

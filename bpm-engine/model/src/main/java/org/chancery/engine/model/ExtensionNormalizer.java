package org.chancery.engine.model;

import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Gives the rules the view of a BPMN file that the engine has; the stored file is unchanged. Anything ambiguous is left
 * for {@link NamespaceRule} to reject.
 */
final class ExtensionNormalizer {

    private static final String OPERATON = "http://operaton.org/schema/1.0/bpmn";
    private static final Set<String> INTERPRETED =
            Set.of(BpmnDom.MODEL, BpmnDom.EXTENSIONS, OPERATON, "http://activiti.org/bpmn");

    private ExtensionNormalizer() {}

    /** Drops other vendors' extension elements, and maps Operaton's namespace to Camunda's unless both are used. */
    static void normalize(Element root) {
        BpmnDom.walk(root)
                .filter(element -> BpmnDom.is(element, "extensionElements"))
                .flatMap(BpmnDom::children)
                .filter(extension -> nodes(extension)
                        .noneMatch(node -> INTERPRETED.contains(String.valueOf(node.getNamespaceURI()))))
                .toList()
                .forEach(foreign -> foreign.getParentNode().removeChild(foreign));
        if (nodes(root).noneMatch(node -> BpmnDom.EXTENSIONS.equals(node.getNamespaceURI()))) {
            nodes(root)
                    .filter(node -> OPERATON.equals(node.getNamespaceURI()))
                    .toList()
                    .forEach(node -> root.getOwnerDocument().renameNode(node, BpmnDom.EXTENSIONS, node.getNodeName()));
        }
    }

    private static Stream<Node> nodes(Element root) {
        return BpmnDom.walk(root).flatMap(element -> Stream.concat(Stream.of(element), BpmnDom.attributes(element)));
    }
}

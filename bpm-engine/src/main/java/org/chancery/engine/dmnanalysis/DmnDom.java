package org.chancery.engine.dmnanalysis;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** DOM traversal for any DMN version. Children are matched in their parent's namespace. */
final class DmnDom {

    private DmnDom() {}

    static List<Element> children(Element parent, String name) {
        String namespace = parent.getNamespaceURI();
        return BpmnDom.children(parent)
                .filter(child -> name.equals(child.getLocalName()))
                .filter(child -> namespace != null && namespace.equals(child.getNamespaceURI()))
                .toList();
    }

    static Optional<Element> child(Element parent, String name) {
        return children(parent, name).stream().findFirst();
    }

    /** Returns the FEEL text of a cell or expression. */
    static String text(Element element) {
        return child(element, "text").map(text -> text.getTextContent().strip()).orElse("");
    }

    /** Returns the element's name, or its id if it has none. */
    static String displayName(Element element) {
        return element.getAttribute(element.getAttribute("name").isBlank() ? "id" : "name");
    }
}

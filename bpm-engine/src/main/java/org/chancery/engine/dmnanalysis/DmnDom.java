package org.chancery.engine.dmnanalysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** DOM traversal for any DMN version. Children are matched in their parent's namespace. */
final class DmnDom {

    private DmnDom() {}

    static List<Element> children(Element parent, String name) {
        List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child
                    && name.equals(child.getLocalName())
                    && child.getNamespaceURI() != null
                    && child.getNamespaceURI().equals(parent.getNamespaceURI())) {
                found.add(child);
            }
        }
        return found;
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

package org.chancery.engine.model.graph;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/** Namespaces and DOM traversal for model files. */
public final class BpmnDom {

    public static final String MODEL = "http://www.omg.org/spec/BPMN/20100524/MODEL";

    /** The extension namespace. Operaton's is mapped to it when a model file is read. */
    public static final String EXTENSIONS = "http://camunda.org/schema/1.0/bpmn";

    private BpmnDom() {}

    public static Stream<Element> walk(Element root) {
        return Stream.<Node>iterate(root, Objects::nonNull, node -> nextInDocument(node, root))
                .filter(Element.class::isInstance)
                .map(Element.class::cast);
    }

    /** Returns null after the last descendant of the root. */
    private static Node nextInDocument(Node node, Node root) {
        if (node.hasChildNodes()) {
            return node.getFirstChild();
        }
        Node ancestor = node;
        while (ancestor != root && ancestor.getNextSibling() == null) {
            ancestor = ancestor.getParentNode();
        }
        return ancestor == root ? null : ancestor.getNextSibling();
    }

    public static Stream<Element> children(Element parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(Element.class::isInstance)
                .map(Element.class::cast);
    }

    /** Returns the children with this name in the BPMN namespace. */
    public static Stream<Element> children(Element parent, String localName) {
        return children(parent).filter(child -> is(child, localName));
    }

    /** Returns the element's own text, excluding that of its children. */
    public static String ownText(Element element) {
        StringBuilder own = new StringBuilder();
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Text text) {
                own.append(text.getData());
            }
        }
        return own.toString();
    }

    public static Stream<Node> attributes(Element element) {
        NamedNodeMap attributes = element.getAttributes();
        return IntStream.range(0, attributes.getLength()).mapToObj(attributes::item);
    }

    public static boolean is(Element element, String localName) {
        return localName.equals(element.getLocalName()) && MODEL.equals(element.getNamespaceURI());
    }

    /** Returns whether the engine treats this {@code <process>} as executable. */
    public static boolean isExecutable(Element process) {
        return "true".equals(process.getAttribute("isExecutable").strip());
    }

    public static boolean isExtension(Element element, String localName) {
        return localName.equals(element.getLocalName()) && EXTENSIONS.equals(element.getNamespaceURI());
    }

    public static Optional<String> extension(Element element, String name) {
        return element.hasAttributeNS(EXTENSIONS, name)
                ? Optional.of(element.getAttributeNS(EXTENSIONS, name))
                : Optional.empty();
    }

    /** Returns the owner's own extension elements with this name. */
    public static Stream<Element> extensions(Element owner, String localName) {
        return children(owner, "extensionElements")
                .flatMap(BpmnDom::children)
                .filter(child -> isExtension(child, localName));
    }

    /** Returns whether the element is an extension property with this name. */
    public static boolean isProperty(Element element, String name) {
        return isExtension(element, "property") && name.equals(element.getAttribute("name"));
    }

    /** Returns the key of the form that an element references. */
    public static Optional<String> formKey(Element element) {
        return extension(element, "formRef").map(String::strip);
    }

    /** Returns the value of an element's own extension property. */
    public static Optional<String> property(Element owner, String name) {
        return children(owner, "extensionElements")
                .flatMap(BpmnDom::walk)
                .filter(current -> isProperty(current, name))
                .map(current -> current.getAttribute("value").strip())
                .findFirst();
    }

    /** Returns the id of the BPMN element that owns an extension property. */
    public static String ownerId(Element property) {
        return owner(property).map(owner -> owner.getAttribute("id")).orElse("");
    }

    public static Optional<Element> owner(Element property) {
        Node node = property;
        while (node instanceof Element current && !MODEL.equals(current.getNamespaceURI())
                || node instanceof Element extensions && is(extensions, "extensionElements")) {
            node = node.getParentNode();
        }
        return node instanceof Element owner ? Optional.of(owner) : Optional.empty();
    }

    /** Returns the id of the element or its nearest ancestor with one, which an analyst can find on the diagram. */
    public static String idOf(Element element) {
        for (Node node = element; node instanceof Element current; node = node.getParentNode()) {
            if (current.hasAttribute("id")) {
                return current.getAttribute("id");
            }
        }
        return "";
    }

    /** Parses a property that lists names, separated by commas or spaces. */
    public static Set<String> parseNames(String listed) {
        return Stream.of(listed.split("[,\\s]+"))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }
}

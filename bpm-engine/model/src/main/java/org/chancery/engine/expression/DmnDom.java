package org.chancery.engine.expression;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelXmlParser;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** DOM traversal for any DMN version. Children are matched in their parent's namespace. */
public final class DmnDom {

    public static final String CAMUNDA = "http://camunda.org/schema/1.0/dmn";

    private static final Set<String> EXPRESSIONS = Set.of(
            "literalExpression",
            "decisionTable",
            "context",
            "list",
            "relation",
            "invocation",
            "functionDefinition",
            "conditional",
            "filter",
            "for",
            "some",
            "every");

    private DmnDom() {}

    /** @throws EngineException.NotPermitted if the file is not well-formed */
    public static Element parse(byte[] file) {
        try {
            return ModelXmlParser.parse(file);
        } catch (SAXException | IOException e) {
            throw FeelExpression.failure("model.dmn", "definitions");
        }
    }

    static List<Element> children(Element parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(child -> child.getNamespaceURI() != null
                        && child.getNamespaceURI().equals(parent.getNamespaceURI()))
                .map(Element.class::cast)
                .toList();
    }

    public static List<Element> children(Element parent, String name) {
        return children(parent).stream()
                .filter(child -> name.equals(child.getLocalName()))
                .toList();
    }

    /** Returns the tables, literal expressions and other boxed expressions directly inside an element. */
    public static List<Element> expressions(Element parent) {
        return children(parent).stream()
                .filter(child -> EXPRESSIONS.contains(child.getLocalName()))
                .toList();
    }

    /** Returns the ids that the references of one kind, such as {@code requiredDecision}, point to. */
    public static List<String> references(Element owner, String kind) {
        return Stream.concat(Stream.of(owner), children(owner).stream())
                .flatMap(holder -> children(holder, kind).stream())
                .map(target -> target.getAttribute("href"))
                .map(href -> href.substring(href.indexOf('#') + 1))
                .distinct()
                .toList();
    }

    /** Returns the key under which an element is deployed: its id, or its name if it has none. */
    public static String key(Element element) {
        return element.getAttribute(element.hasAttribute("id") ? "id" : "name");
    }

    public static Optional<Element> child(Element parent, String name) {
        return children(parent, name).stream().findFirst();
    }

    /** Returns the FEEL text of a cell or expression. */
    public static String text(Element element) {
        return child(element, "text").map(text -> text.getTextContent().strip()).orElse("");
    }

    /** Returns the element's name, or its id if it has none. */
    public static String displayName(Element element) {
        return element.getAttribute(element.getAttribute("name").isBlank() ? "id" : "name");
    }
}

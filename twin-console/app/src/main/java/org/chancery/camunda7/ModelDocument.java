package org.chancery.camunda7;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.ls.DOMImplementationLS;
import org.w3c.dom.ls.LSSerializer;

/** A BPMN or DMN file that is being converted. */
record ModelDocument(String name, Element root, List<ConversionReportLine> notes) {

    private static final Map<String, String> NAMESPACES = Map.of(
            "http://operaton.org/schema/1.0/bpmn", BpmnDom.EXTENSIONS,
            "http://activiti.org/bpmn", BpmnDom.EXTENSIONS,
            "http://operaton.org/schema/1.0/dmn", "http://camunda.org/schema/1.0/dmn");

    List<Element> elements() {
        return BpmnDom.walk(root).toList();
    }

    void note(Element element, String code, String... arguments) {
        notes.add(new ConversionReportLine(name, BpmnDom.idOf(element), code, List.of(arguments)));
    }

    void mapNamespaces() {
        for (Element element : elements()) {
            for (Node node : Stream.concat(Stream.of(element), BpmnDom.attributes(element))
                    .toList()) {
                String mapped = NAMESPACES.get(String.valueOf(node.getNamespaceURI()));
                if (mapped != null) {
                    note(root, "changed.replaced", node.getNamespaceURI(), mapped);
                    root.setAttributeNS(XMLConstants.XMLNS_ATTRIBUTE_NS_URI, "xmlns:camunda", mapped);
                    root.getOwnerDocument().renameNode(node, mapped, "camunda:" + node.getLocalName());
                } else if ("xmlns".equals(node.getPrefix()) && NAMESPACES.containsKey(node.getNodeValue())) {
                    element.removeAttribute(node.getNodeName());
                }
            }
        }
        root.removeAttributeNS(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "schemaLocation");
    }

    String toXml() {
        LSSerializer serializer =
                ((DOMImplementationLS) root.getOwnerDocument().getImplementation()).createLSSerializer();
        serializer.getDomConfig().setParameter("xml-declaration", false);
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + serializer.writeToString(root.getOwnerDocument())
                + "\n";
    }

    /** Appends a child in the parent's namespace. The attributes are pairs of name and value. */
    static Element append(Element parent, String name, String... attributes) {
        return appendIn(parent.getNamespaceURI(), parent, qualify(parent, name), attributes);
    }

    static Element appendIn(String namespace, Element parent, String name, String... attributes) {
        Element child = parent.getOwnerDocument().createElementNS(namespace, name);
        for (int i = 0; i < attributes.length; i += 2) {
            child.setAttributeNS(null, attributes[i], attributes[i + 1]);
        }
        return (Element) parent.appendChild(child);
    }

    static void rename(Element element, String name) {
        element.getOwnerDocument().renameNode(element, element.getNamespaceURI(), qualify(element, name));
    }

    static String qualify(Element like, String name) {
        return like.getPrefix() == null ? name : like.getPrefix() + ":" + name;
    }

    static void remove(Element element) {
        element.getParentNode().removeChild(element);
    }

    static void setExtension(Element element, String name, String value) {
        element.setAttributeNS(BpmnDom.EXTENSIONS, "camunda:" + name, value);
    }

    /** Removes an extension attribute and returns its value, unless that is blank. */
    static Optional<String> takeExtension(Element element, String name) {
        Optional<String> value = BpmnDom.extension(element, name);
        element.removeAttributeNS(BpmnDom.EXTENSIONS, name);
        return value.map(String::strip).filter(text -> !text.isEmpty());
    }

    /** Adds names to an extension property that holds a list. */
    static void addToProperty(Element owner, String name, Collection<String> values) {
        if (!values.isEmpty()) {
            Element properties = container(owner, "properties");
            Element property = BpmnDom.children(properties)
                    .filter(child -> BpmnDom.isProperty(child, name))
                    .findFirst()
                    .orElseGet(() -> append(properties, "property", "name", name));
            Set<String> all = new TreeSet<>(values);
            all.addAll(BpmnDom.parseNames(property.getAttribute("value")));
            property.setAttribute("value", String.join(", ", all));
        }
    }

    /** @param kind {@code inputParameter} or {@code outputParameter} */
    static void addParameter(Element step, String kind, String name, String feel) {
        append(append(container(step, "inputOutput"), kind, "name", name), "script", "scriptFormat", "feel")
                .setTextContent(feel);
    }

    private static Element container(Element owner, String name) {
        if (BpmnDom.children(owner, "extensionElements").findAny().isEmpty()) {
            Element next = BpmnDom.children(owner)
                    .filter(child -> !BpmnDom.is(child, "documentation"))
                    .findFirst()
                    .orElse(null);
            owner.insertBefore(append(owner, "extensionElements"), next);
        }
        return BpmnDom.extensions(owner, name)
                .findFirst()
                .orElseGet(() -> appendIn(
                        BpmnDom.EXTENSIONS,
                        BpmnDom.children(owner, "extensionElements").findFirst().orElseThrow(),
                        "camunda:" + name));
    }
}

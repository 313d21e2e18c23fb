package org.chancery.console;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Attr;
import org.w3c.dom.Comment;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * The content of an XML file, read by the JDK parser with no knowledge of BPMN: each element, attribute, text and
 * comment by path, and the order of same-named siblings. Ignores prefixes, indentation, the order of differently named
 * elements, and the order of diagram shapes.
 */
record FlattenedXml(Map<String, String> facts) {

    private static final String DIAGRAM = "http://www.omg.org/spec/BPMN/20100524/DI";

    static FlattenedXml of(String xml) {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
        FlattenedXml all = new FlattenedXml(new TreeMap<>());
        try {
            all.read(factory.newDocumentBuilder().parse(new InputSource(new StringReader(xml))), "");
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new AssertionError("not well-formed", e);
        }
        return all;
    }

    /** Returns one line for each entry that was added, removed or changed. */
    List<String> differencesTo(FlattenedXml later) {
        TreeSet<String> paths = new TreeSet<>(facts.keySet());
        paths.addAll(later.facts.keySet());
        return paths.stream()
                .filter(path -> !Objects.equals(facts.get(path), later.facts.get(path)))
                .map(path -> path + ": " + facts.get(path) + " → " + later.facts.get(path))
                .toList();
    }

    private void read(Node node, String path) {
        StringBuilder text = new StringBuilder();
        Map<String, List<String>> kinds = new HashMap<>();
        for (Node child = node.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Text part) {
                text.append(part.getData());
                continue;
            }
            List<String> siblingIds = kinds.computeIfAbsent(name(child), kind -> new ArrayList<>());
            String id = child instanceof Element element ? element.getAttribute("id") : "";
            String step =
                    name(child) + (id.isEmpty() || siblingIds.contains(id) ? "[" + siblingIds.size() + "]" : "#" + id);
            siblingIds.add(id);
            if (!text.toString().isBlank()) {
                facts.put(path + "/" + step + " after", text.toString().strip());
            }
            if (child instanceof Element element) {
                readAttributes(element, path + "/" + step);
                read(element, path + "/" + step);
            } else {
                facts.put(path + "/" + step, child.getNodeValue());
            }
        }
        facts.put(
                path,
                text.toString().isBlank()
                        ? ""
                        : kinds.isEmpty() ? text.toString() : text.toString().strip());
        if (!DIAGRAM.equals(node.getNamespaceURI())) {
            kinds.forEach((kind, ids) -> facts.put(path + " order of " + kind, String.join(" ", ids)));
        }
    }

    private void readAttributes(Element element, String path) {
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Attr attribute = (Attr) element.getAttributes().item(i);
            if (!XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(attribute.getNamespaceURI())) {
                facts.put(path + " @" + name(attribute), resolvePrefix(element, attribute.getValue()));
            }
        }
    }

    /** Expands the prefix of a value such as {@code xsd:string} to its namespace. */
    private static String resolvePrefix(Element at, String value) {
        String namespace = value.matches("\\w+:[\\w.-]+") ? at.lookupNamespaceURI(value.split(":")[0]) : null;
        return namespace == null ? value : "{" + namespace + "}" + value.split(":")[1];
    }

    private static String name(Node node) {
        if (node instanceof Comment || node.getLocalName() == null) {
            return node.getNodeName();
        }
        return node.getNamespaceURI() == null
                ? node.getLocalName()
                : "{" + node.getNamespaceURI() + "}" + node.getLocalName();
    }
}

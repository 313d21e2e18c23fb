package org.chancery.engine.modeldiff;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Canonicalises BPMN and DMN, ignoring namespace prefixes, attribute order, indentation, explicit default values and
 * modelling tool metadata.
 */
final class ModelXmlCanonicalizer {
    private static final Pattern DMN = Pattern.compile("https?://www\\.omg\\.org/spec/DMN/\\d{8}/(MODEL/|dmn\\.xsd)");

    /** Engine namespaces, followed by {@code bpmn} or {@code dmn}. Only the one matching the file type is read. */
    private static final Map<String, String> ENGINES =
            Map.of("http://camunda.org/schema/1.0/", "camunda:", "http://operaton.org/schema/1.0/", "operaton:");

    private static final Map<String, String> PREFIXES = Map.of(
            "http://camunda.org/schema/modeler/1.0",
            "modeler:",
            "http://bpmn.io/schema/dmn/biodi/2.0",
            "biodi:",
            XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI,
            "xsi:");

    private static final Set<String> TOOL_METADATA = Set.of(
            "exporter",
            "exporterVersion",
            "xsi:schemaLocation",
            "camunda:diagramRelationId",
            "modeler:executionPlatform",
            "modeler:executionPlatformVersion");

    /** Defaults of BPMN 2.0, DMN 1.3 and the engine, which modelling tools omit when saving. */
    private static final Set<String> DEFAULTS = Set.of("""
            name= label= xsi:type=tFormalExpression cancelActivity=true isInterrupting=true isSequential=false
            triggeredByEvent=false isForCompensation=false startQuantity=1 completionQuantity=1 instantiate=false
            gatewayDirection=Unspecified eventGatewayType=Exclusive parallelMultiple=false processType=None
            isClosed=false isCollection=false textFormat=text/plain behavior=All testBefore=false isUnlimited=true
            waitForCompletion=true cancelRemainingInstances=true associationDirection=None
            camunda:async=false camunda:asyncBefore=false camunda:asyncAfter=false camunda:exclusive=true
            camunda:calledElementBinding=latest camunda:decisionRefBinding=latest camunda:mapDecisionResult=resultList
            camunda:isStartableInTasklist=true hitPolicy=UNIQUE preferredOrientation=Rule-as-Row
            bpmn/definitions/expressionLanguage=http://www.w3.org/1999/XPath
            bpmn/definitions/typeLanguage=http://www.w3.org/2001/XMLSchema
            dmn/definitions/expressionLanguage=https://www.omg.org/spec/DMN/20191111/FEEL/
            dmn/definitions/typeLanguage=https://www.omg.org/spec/DMN/20191111/FEEL/
            bpmn/camunda:in/local=false bpmn/camunda:out/local=false""".split("\\s+"));

    private static final Set<String> IGNORED_IF_EMPTY =
            Set.of("text", "description", "documentation", "extensionElements");
    private static final Set<String> UNTRIMMED =
            Set.of("camunda:string", "camunda:expression", "operaton:string", "operaton:expression");
    private static final Set<String> UNLABELLED_TAGS = Set.of("text", "camunda:script");

    private static final int MAX_NAMESPACE_LENGTH = 64;

    private final Set<String> references = new HashSet<>();

    /** @param content the file's elements, excluding layout */
    ModelXmlCanonicalizer(Stream<Element> content) {
        content.forEach(element -> {
            rawAttributes(element).forEach((name, value) -> {
                if (!name.equals("id")) {
                    addReference(value);
                }
            });
            addReference(text(element));
        });
    }

    private void addReference(String value) {
        references.add(value.substring(Math.max(value.lastIndexOf('#'), value.lastIndexOf(':')) + 1));
    }

    /** Returns the element's name, without a prefix if it is in the standard namespace. */
    static String tag(Element element) {
        return qualifiedName(element, element.getNamespaceURI(), element.getLocalName());
    }

    /** Qualifies a name. Only the root element's namespace counts as standard. */
    private static String qualifiedName(Element element, String namespace, String name) {
        boolean standard = rootNamespace(element).equals(namespace)
                && (namespace.equals(BpmnDom.MODEL) || DMN.matcher(namespace).matches());
        return standard ? name : prefix(element, namespace) + name;
    }

    private static String rootNamespace(Element element) {
        return String.valueOf(element.getOwnerDocument().getDocumentElement().getNamespaceURI());
    }

    private static String fileType(Element element) {
        return rootNamespace(element).equals(BpmnDom.MODEL) ? "bpmn" : "dmn";
    }

    private static String prefix(Element element, String namespace) {
        if (namespace == null) {
            return "{}";
        }
        int last = namespace.lastIndexOf('/') + 1;
        if (namespace.substring(last).equals(fileType(element)) && ENGINES.containsKey(namespace.substring(0, last))) {
            return ENGINES.get(namespace.substring(0, last));
        }
        // hash long namespaces: a one-letter prefix could expand to a thousand characters per element
        String shortened = namespace.length() > MAX_NAMESPACE_LENGTH ? ModelFiles.hash(namespace) : namespace;
        return PREFIXES.getOrDefault(namespace, "{" + shortened + "}");
    }

    static boolean isStandard(Element element) {
        return !tag(element).contains(":") && !tag(element).startsWith("{");
    }

    /** Returns the significant attributes. A standard element's id is significant only if it is referenced. */
    SortedMap<String, String> attributes(Element element) {
        SortedMap<String, String> attributes = rawAttributes(element);
        String tag = tag(element);
        attributes
                .entrySet()
                .removeIf(item -> TOOL_METADATA.contains(item.getKey())
                        || DEFAULTS.contains(fileType(element) + "/" + tag + "/" + item)
                        || isStandard(element) && DEFAULTS.contains(item.toString()));
        if (isStandard(element) && !references.contains(element.getAttribute("id"))) {
            attributes.remove("id");
        }
        return attributes;
    }

    static SortedMap<String, String> rawAttributes(Element element) {
        SortedMap<String, String> attributes = new TreeMap<>();
        for (Node item : BpmnDom.attributes(element).toList()) {
            String namespace = item.getNamespaceURI();
            if (!XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(namespace)) {
                String prefix = namespace == null ? "" : prefix(element, namespace);
                attributes.put(prefix + item.getLocalName(), item.getNodeValue());
            }
        }
        attributes.computeIfPresent("xsi:type", (name, type) -> {
            int colon = type.indexOf(':');
            return qualifiedName(
                    element,
                    element.lookupNamespaceURI(colon < 0 ? null : type.substring(0, colon)),
                    type.substring(colon + 1));
        });
        return attributes;
    }

    /** Returns the element's own text, excluding that of its children. */
    static String text(Element element) {
        String text = BpmnDom.ownText(element);
        return UNTRIMMED.contains(tag(element)) ? text : text.trim();
    }

    /** Returns the child elements that carry meaning. */
    List<Element> significantChildren(Element element) {
        return BpmnDom.children(element)
                .filter(child -> !IGNORED_IF_EMPTY.contains(tag(child))
                        || !text(child).isEmpty()
                        || BpmnDom.children(child).findAny().isPresent()
                        || !attributes(child).isEmpty())
                .toList();
    }

    /** Returns a canonical form that differs whenever the meaning differs. */
    String canonical(Element element) {
        StringBuilder builder = new StringBuilder();
        write(element, builder);
        return builder.toString();
    }

    private void write(Element element, StringBuilder out) {
        out.append('<').append(escape(tag(element)));
        attributes(element).forEach((name, value) -> out.append(" " + escape(name) + "=\"" + escape(value) + '"'));
        out.append('>').append(escape(text(element)));
        // modelling tools reorder children by schema, but preserve the order of those with the same name
        significantChildren(element).stream()
                .sorted((item, other) ->
                        tag(element).equals("camunda:list") ? 0 : tag(item).compareTo(tag(other)))
                .forEach(child -> write(child, out));
        out.append("</>");
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    /** @param keyAttribute the attribute that already identifies the element, which is omitted */
    String display(Element element, String keyAttribute) {
        SortedMap<String, String> attributes = attributes(element);
        attributes.remove(keyAttribute);
        attributes.values().removeIf(value -> value.equals("feel") || value.endsWith("/FEEL/"));
        return Stream.of(
                        attributes.entrySet().stream()
                                .map(item -> item.getKey().equals("value")
                                        ? item.getValue()
                                        : stripCamundaPrefix(item.toString())),
                        Stream.of(text(element)),
                        significantChildren(element).stream()
                                .map(child -> (UNLABELLED_TAGS.contains(tag(child))
                                                ? ""
                                                : stripCamundaPrefix(tag(child)) + " ")
                                        + display(child, "")))
                .flatMap(segment -> segment)
                .filter(segment -> !segment.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String stripCamundaPrefix(String name) {
        return name.startsWith("camunda:") ? name.substring("camunda:".length()) : name;
    }
}

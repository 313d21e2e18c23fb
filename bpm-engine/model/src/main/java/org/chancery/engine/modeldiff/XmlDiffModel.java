package org.chancery.engine.modeldiff;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * A BPMN or DMN file as a list of {@link ModelPart}. Every attribute, text and element is a part, a property or layout.
 */
final class XmlDiffModel {

    private static final Set<String> CONTAINERS = Set.of(
            "definitions",
            "collaboration",
            "process",
            "subProcess",
            "transaction",
            "adHocSubProcess",
            "laneSet",
            "childLaneSet",
            "decisionTable");

    /** Children of a container that describe the container itself. */
    private static final Set<String> DETAILS = Set.of(
            "documentation",
            "description",
            "extensionElements",
            "incoming",
            "outgoing",
            "import",
            "ioSpecification",
            "property",
            "dataInputAssociation",
            "dataOutputAssociation",
            "completionCondition",
            "standardLoopCharacteristics",
            "multiInstanceLoopCharacteristics");

    /** Wrapper elements. If a part has only one, its content is reported as belonging to the part. */
    private static final Set<String> WRAPPERS = Set.of(
            "extensionElements",
            "camunda:properties",
            "camunda:inputOutput",
            "laneSet",
            "childLaneSet",
            "decisionTable",
            "inputExpression");

    /** The attribute that distinguishes elements with the same tag. */
    private static final Map<String, String> KEY_ATTRIBUTES = Map.of(
            "camunda:property", "name",
            "camunda:inputParameter", "name",
            "camunda:outputParameter", "name",
            "camunda:field", "name",
            "camunda:executionListener", "event",
            "camunda:taskListener", "event");

    /** Elements whose content is only for human readers. */
    private static final Set<String> DOCUMENTATION_TAGS = Set.of("documentation", "description", "flowNodeRef");

    private static final Set<String> NAME_IS_A_LABEL = Set.of(
            "definitions",
            "collaboration",
            "participant",
            "process",
            "lane",
            "task",
            "callActivity",
            "subProcess",
            "transaction",
            "sequenceFlow",
            "messageFlow",
            "decision",
            "inputData",
            "knowledgeSource");

    final List<ModelPart> parts = new ArrayList<>();
    final DiagramLayout layout = new DiagramLayout();

    private final Map<String, String> names = new HashMap<>();
    private final ModelXmlCanonicalizer canonicalizer;

    XmlDiffModel(Element root) {
        canonicalizer = new ModelXmlCanonicalizer(Stream.concat(
                Stream.of(root),
                BpmnDom.children(root)
                        .filter(child -> !DiagramLayout.isLayout(child))
                        .flatMap(BpmnDom::walk)));
        ModelPart file = new ModelPart("", ModelXmlCanonicalizer.tag(root), null);
        file.add("xmlns", ModelProperty.of("standard", String.valueOf(root.getNamespaceURI()), false));
        parts.add(file);
        read(root, file, "");
    }

    List<ModelPart> ofKind(String kind) {
        return parts.stream().filter(part -> part.kind.equals(kind)).toList();
    }

    /** Returns an element's name; empty if the id is unknown or the element has no name. */
    String nameOf(String id) {
        return names.getOrDefault(id, "");
    }

    private void read(Element element, ModelPart part, String path) {
        canonicalizer.attributes(element).forEach((name, value) -> {
            if (!name.equals("id") || !path.isEmpty()) {
                part.add(path + "@" + name, ModelProperty.of(name, value, isLabel(part, name) && isLiteral(value)));
            }
        });
        if (!ModelXmlCanonicalizer.text(element).isEmpty()) {
            part.add(path + "#text", ModelProperty.of("text", ModelXmlCanonicalizer.text(element), false));
        }
        List<Element> children = canonicalizer.significantChildren(element);
        Map<String, Long> counts =
                children.stream().collect(Collectors.groupingBy(ModelXmlCanonicalizer::tag, Collectors.counting()));
        boolean container = CONTAINERS.contains(ModelXmlCanonicalizer.tag(element));
        for (Element child : children) {
            String tag = ModelXmlCanonicalizer.tag(child);
            if (part.parent == null && path.isEmpty() && DiagramLayout.isLayout(child)) {
                layout.add(child);
            } else if (WRAPPERS.contains(tag) && counts.get(tag) == 1) {
                if (tag.equals("decisionTable")) {
                    part.add("table", ModelProperty.of("decisionTable", "", false));
                }
                read(child, part, path + tag + "/");
            } else if (container && ModelXmlCanonicalizer.isStandard(child) && !DETAILS.contains(tag)) {
                ModelPart inner = new ModelPart(child.getAttribute("id"), tag, part);
                parts.add(inner);
                read(child, inner, "");
                names.put(inner.id, inner.get("@name"));
            } else if (!isRedundantFlowRef(child)) {
                addProperty(child, part, path);
            }
        }
    }

    /** Detects incoming and outgoing references, which the engine ignores in favour of the flows' own ends. */
    private static boolean isRedundantFlowRef(Element element) {
        return List.of("incoming", "outgoing").contains(ModelXmlCanonicalizer.tag(element)) && isTextOnly(element);
    }

    /** Returns whether the element contains only text. */
    private static boolean isTextOnly(Element element) {
        return BpmnDom.children(element).findAny().isEmpty()
                && Set.of("id", "textFormat")
                        .containsAll(
                                ModelXmlCanonicalizer.rawAttributes(element).keySet());
    }

    private void addProperty(Element detail, ModelPart part, String path) {
        String tag = ModelXmlCanonicalizer.tag(detail);
        String keyAttribute = KEY_ATTRIBUTES.getOrDefault(tag, "");
        String qualifier = detail.getAttribute(keyAttribute);
        String display = canonicalizer.display(detail, keyAttribute);
        boolean prose = (DOCUMENTATION_TAGS.contains(tag) || part.kind.equals("textAnnotation") && tag.equals("text"))
                && isTextOnly(detail);
        part.add(
                path + tag + (qualifier.isEmpty() ? "" : " " + qualifier),
                new ModelProperty(
                        tag, qualifier, canonicalizer.canonical(detail), display, prose && isLiteral(display)));
    }

    private static boolean isLabel(ModelPart part, String attribute) {
        return switch (attribute) {
            case "name" -> NAME_IS_A_LABEL.contains(part.kind) || part.kind.matches("[a-z]\\w*(Task|Event|Gateway)");
            case "label" -> part.kind.equals("input") || part.kind.equals("output");
            default -> attribute.startsWith("biodi:");
        };
    }

    /** Returns whether the text has no expressions; the engine evaluates task names and documentation. */
    private static boolean isLiteral(String prose) {
        return !prose.contains("${") && !prose.contains("#{");
    }
}

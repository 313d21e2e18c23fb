package org.chancery.engine.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** A BPMN or DMN file as a list of {@link Part}. Every attribute, text and element is a part, a property or layout. */
final class XmlParts {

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
    private static final Map<String, String> CALLED_BY = Map.of(
            "camunda:property", "name",
            "camunda:inputParameter", "name",
            "camunda:outputParameter", "name",
            "camunda:field", "name",
            "camunda:executionListener", "event",
            "camunda:taskListener", "event");

    /** Elements whose content is only for human readers. */
    private static final Set<String> WORDS = Set.of("documentation", "description", "flowNodeRef");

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

    final List<Part> parts = new ArrayList<>();
    final Drawing drawing = new Drawing();

    private final Map<String, String> names = new HashMap<>();
    private final Spelling spelling;

    XmlParts(Element root) {
        spelling = new Spelling(Stream.concat(
                Stream.of(root),
                Spelling.children(root).stream()
                        .filter(child -> !Drawing.is(child))
                        .flatMap(Spelling::all)));
        Part file = new Part("", Spelling.tag(root), null);
        file.add("xmlns", Fact.of("standard", String.valueOf(root.getNamespaceURI()), false));
        parts.add(file);
        read(root, file, "");
    }

    List<Part> of(String kind) {
        return parts.stream().filter(part -> part.kind.equals(kind)).toList();
    }

    /** Returns an element's name; empty if the id is unknown or the element has no name. */
    String nameOf(String id) {
        return names.getOrDefault(id, "");
    }

    private void read(Element element, Part part, String path) {
        spelling.attributes(element).forEach((name, value) -> {
            if (!name.equals("id") || !path.isEmpty()) {
                part.add(path + "@" + name, Fact.of(name, value, isLabel(part, name) && isPlain(value)));
            }
        });
        if (!Spelling.text(element).isEmpty()) {
            part.add(path + "#text", Fact.of("text", Spelling.text(element), false));
        }
        List<Element> children = spelling.content(element);
        Map<String, Long> counts =
                children.stream().collect(Collectors.groupingBy(Spelling::tag, Collectors.counting()));
        boolean container = CONTAINERS.contains(Spelling.tag(element));
        for (Element child : children) {
            String tag = Spelling.tag(child);
            if (part.parent == null && path.isEmpty() && Drawing.is(child)) {
                drawing.add(child);
            } else if (WRAPPERS.contains(tag) && counts.get(tag) == 1) {
                if (tag.equals("decisionTable")) {
                    part.add("table", Fact.of("decisionTable", "", false));
                }
                read(child, part, path + tag + "/");
            } else if (container && Spelling.isStandard(child) && !DETAILS.contains(tag)) {
                Part inner = new Part(child.getAttribute("id"), tag, part);
                parts.add(inner);
                read(child, inner, "");
                names.put(inner.id, inner.get("@name"));
            } else if (!repeatsAFlow(child)) {
                note(child, part, path);
            }
        }
    }

    /** Detects incoming and outgoing references, which the engine ignores in favour of the flows' own ends. */
    private static boolean repeatsAFlow(Element element) {
        return List.of("incoming", "outgoing").contains(Spelling.tag(element)) && isBare(element);
    }

    /** Returns whether the element contains only text. */
    private static boolean isBare(Element element) {
        return Spelling.children(element).isEmpty()
                && Set.of("id", "textFormat")
                        .containsAll(Spelling.written(element).keySet());
    }

    private void note(Element detail, Part part, String path) {
        String tag = Spelling.tag(detail);
        String calledBy = CALLED_BY.getOrDefault(tag, "");
        String which = detail.getAttribute(calledBy);
        String shown = spelling.shown(detail, calledBy);
        boolean words =
                (WORDS.contains(tag) || part.kind.equals("textAnnotation") && tag.equals("text")) && isBare(detail);
        part.add(
                path + tag + (which.isEmpty() ? "" : " " + which),
                new Fact(tag, which, spelling.exact(detail), shown, words && isPlain(shown)));
    }

    private static boolean isLabel(Part part, String attribute) {
        return switch (attribute) {
            case "name" -> NAME_IS_A_LABEL.contains(part.kind) || part.kind.matches("[a-z]\\w*(Task|Event|Gateway)");
            case "label" -> part.kind.equals("input") || part.kind.equals("output");
            default -> attribute.startsWith("biodi:");
        };
    }

    /** Returns whether the text has no expressions; the engine evaluates task names and documentation. */
    private static boolean isPlain(String words) {
        return !words.contains("${") && !words.contains("#{");
    }
}

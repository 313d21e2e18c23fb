package org.chancery.engine.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** A BPMN file with the references between its parts resolved. */
final class ProcessParts {

    private static final Set<String> WAITING = Set.of(
            "process",
            "userTask",
            "receiveTask",
            "callActivity",
            "subProcess",
            "transaction",
            "adHocSubProcess",
            "intermediateCatchEvent",
            "eventBasedGateway");
    private static final Set<String> ONLY_DRAWN = Set.of("lane", "textAnnotation", "group", "category");

    /** A sequence flow between existing elements. Like its parts, it has identity equality. */
    record Flow(Part part, Part source, Part target) {}

    /** All parts except the {@link #flows}. */
    final List<Part> elements = new ArrayList<>();

    final List<Flow> flows = new ArrayList<>();
    final Drawing drawing;

    private final Map<String, Part> byId = new HashMap<>();
    private final Map<Part, Part> lanes = new HashMap<>();
    private final Map<Part, List<Flow>> incoming;
    private final Map<Part, List<Flow>> outgoing;

    ProcessParts(Element root) {
        XmlParts file = new XmlParts(root);
        drawing = file.drawing;
        file.parts.stream().filter(part -> !part.id.isEmpty()).forEach(part -> byId.putIfAbsent(part.id, part));
        file.parts.forEach(this::resolveDefault);
        file.parts.forEach(this::sort);
        for (Part lane : file.of("lane")) { // a nested lane follows its parent, so it takes precedence
            for (Fact member : lane.take("flowNodeRef")) {
                if (member.cosmetic()) {
                    lanes.put(byId.get(member.shown()), lane);
                } else {
                    lane.add("flowNodeRef", member);
                }
            }
        }
        incoming = flows.stream().collect(Collectors.groupingBy(Flow::target));
        outgoing = flows.stream().collect(Collectors.groupingBy(Flow::source));
    }

    /** Moves the default marker to the flow itself, so that it does not depend on the flow's id. */
    private void resolveDefault(Part element) {
        Part flow = byId.get(element.get("@default"));
        if (flow != null
                && flow.kind.equals("sequenceFlow")
                && flow.get("@sourceRef").equals(element.id)) {
            element.take("@default");
            flow.add("default", Fact.of("default-flow", "", false));
        }
    }

    private void sort(Part part) {
        Part source = byId.get(part.get("@sourceRef"));
        Part target = byId.get(part.get("@targetRef"));
        if (part.kind.equals("sequenceFlow") && isBeside(source, part) && isBeside(target, part)) {
            part.take("@sourceRef");
            part.take("@targetRef");
            flows.add(new Flow(part, source, target));
        } else {
            elements.add(part);
        }
    }

    private static boolean isBeside(Part end, Part flow) {
        return end != null && end.parent == flow.parent && !end.kind.equals("sequenceFlow");
    }

    List<Flow> into(Part element) {
        return incoming.getOrDefault(element, List.of());
    }

    List<Flow> outOf(Part element) {
        return outgoing.getOrDefault(element, List.of());
    }

    /** Returns the element's lane, or null if it has none. */
    Part lane(Part element) {
        return lanes.get(element);
    }

    /** Returns whether a running case can wait at the element, so that a migration must map it. */
    boolean waitsAt(Part element) {
        return WAITING.contains(element.kind)
                || joins(element)
                || isExternal(element)
                || Stream.of("async", "asyncBefore", "asyncAfter").anyMatch(name -> element.has("@camunda:" + name))
                || element.get("multiInstanceLoopCharacteristics").contains("async");
    }

    static boolean isExternal(Part element) {
        return element.get("@camunda:type").equals("external")
                || element.get("messageEventDefinition").contains("type=external");
    }

    boolean joins(Part element) {
        return (element.kind.equals("parallelGateway") || element.kind.equals("inclusiveGateway"))
                && into(element).size() > 1;
    }

    /**
     * Returns whether the engine ignores the element. An association without an annotation links a compensation
     * handler.
     */
    boolean onlyDraws(Part element) {
        if (element.kind.equals("association")) {
            return Stream.of("@sourceRef", "@targetRef")
                    .map(end -> byId.get(element.get(end)))
                    .anyMatch(end -> end != null && end.kind.equals("textAnnotation"));
        }
        return ONLY_DRAWN.contains(element.kind) && element.isCosmetic("categoryValueRef", "categoryValue");
    }
}

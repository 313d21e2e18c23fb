package org.chancery.engine.modeldiff;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** A BPMN file with the references between its parts resolved. */
final class BpmnDiffModel {

    private static final Set<String> WAIT_STATES = Set.of(
            "process",
            "userTask",
            "receiveTask",
            "callActivity",
            "subProcess",
            "transaction",
            "adHocSubProcess",
            "intermediateCatchEvent",
            "eventBasedGateway");
    private static final Set<String> DECORATIVE = Set.of("lane", "textAnnotation", "group", "category");

    /** A sequence flow between existing elements. Like its parts, it has identity equality. */
    record Flow(ModelPart part, ModelPart source, ModelPart target) {}

    /** All parts except the {@link #flows}. */
    final List<ModelPart> elements = new ArrayList<>();

    final List<Flow> flows = new ArrayList<>();
    final DiagramLayout layout;

    private final Map<String, ModelPart> byId = new HashMap<>();
    private final Map<ModelPart, ModelPart> lanes = new HashMap<>();
    private final Map<ModelPart, List<Flow>> incoming;
    private final Map<ModelPart, List<Flow>> outgoing;

    BpmnDiffModel(Element root) {
        XmlDiffModel file = new XmlDiffModel(root);
        layout = file.layout;
        file.parts.stream().filter(part -> !part.id.isEmpty()).forEach(part -> byId.putIfAbsent(part.id, part));
        file.parts.forEach(this::resolveDefault);
        file.parts.forEach(this::classify);
        for (ModelPart lane : file.ofKind("lane")) { // a nested lane follows its parent, so it takes precedence
            for (ModelProperty member : lane.remove("flowNodeRef")) {
                if (member.cosmetic()) {
                    lanes.put(byId.get(member.display()), lane);
                } else {
                    lane.add("flowNodeRef", member);
                }
            }
        }
        incoming = flows.stream().collect(Collectors.groupingBy(Flow::target));
        outgoing = flows.stream().collect(Collectors.groupingBy(Flow::source));
    }

    /** Moves the default marker to the flow itself, so that it does not depend on the flow's id. */
    private void resolveDefault(ModelPart element) {
        ModelPart flow = byId.get(element.get("@default"));
        if (flow != null
                && flow.kind.equals("sequenceFlow")
                && flow.get("@sourceRef").equals(element.id)) {
            element.remove("@default");
            flow.add("default", ModelProperty.of("default-flow", "", false));
        }
    }

    private void classify(ModelPart part) {
        ModelPart source = byId.get(part.get("@sourceRef"));
        ModelPart target = byId.get(part.get("@targetRef"));
        if (part.kind.equals("sequenceFlow") && isSibling(source, part) && isSibling(target, part)) {
            part.remove("@sourceRef");
            part.remove("@targetRef");
            flows.add(new Flow(part, source, target));
        } else {
            elements.add(part);
        }
    }

    private static boolean isSibling(ModelPart end, ModelPart flow) {
        return end != null && end.parent == flow.parent && !end.kind.equals("sequenceFlow");
    }

    List<Flow> incoming(ModelPart element) {
        return incoming.getOrDefault(element, List.of());
    }

    List<Flow> outgoing(ModelPart element) {
        return outgoing.getOrDefault(element, List.of());
    }

    /** Returns the element's lane, or null if it has none. */
    ModelPart lane(ModelPart element) {
        return lanes.get(element);
    }

    /** Returns whether a running case can wait at the element, so that a migration must map it. */
    boolean isWaitState(ModelPart element) {
        return WAIT_STATES.contains(element.kind)
                || isJoin(element)
                || isExternal(element)
                || Stream.of("async", "asyncBefore", "asyncAfter").anyMatch(name -> element.has("@camunda:" + name))
                || element.get("multiInstanceLoopCharacteristics").contains("async");
    }

    static boolean isExternal(ModelPart element) {
        return element.get("@camunda:type").equals("external")
                || element.get("messageEventDefinition").contains("type=external");
    }

    boolean isJoin(ModelPart element) {
        return (element.kind.equals("parallelGateway") || element.kind.equals("inclusiveGateway"))
                && incoming(element).size() > 1;
    }

    /**
     * Returns whether the engine ignores the element. An association without an annotation links a compensation
     * handler.
     */
    boolean isDecorative(ModelPart element) {
        if (element.kind.equals("association")) {
            return Stream.of("@sourceRef", "@targetRef")
                    .map(end -> byId.get(element.get(end)))
                    .anyMatch(end -> end != null && end.kind.equals("textAnnotation"));
        }
        return DECORATIVE.contains(element.kind) && element.isCosmetic("categoryValueRef", "categoryValue");
    }
}

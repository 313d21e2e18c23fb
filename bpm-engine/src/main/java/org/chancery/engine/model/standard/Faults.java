package org.chancery.engine.model.standard;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.w3c.dom.Element;

/** Collects the distinct findings of one file, each at an element that an analyst can select in the diagram. */
final class Faults {

    /** Maximum number of characters of model text quoted in a finding. */
    private static final int QUOTED = 80;

    private static final Set<String> HOLDERS = Set.of(
            "definitions",
            "collaboration",
            "process",
            "subProcess",
            "transaction",
            "adHocSubProcess",
            "laneSet",
            "childLaneSet",
            "BPMNPlane");

    private final String resource;
    private final Definitions file;
    private final Set<Finding> findings = new LinkedHashSet<>();

    Faults(String resource, Definitions file) {
        this.resource = resource;
        this.file = file;
    }

    void add(Node node, String code) {
        add(node.element(), code);
    }

    void add(Element at, String code) {
        add(at, code, Map.of());
    }

    /** @param value replaces {@code {value}} in the message */
    void add(Element at, String code, String value) {
        String quoted = value.codePoints().count() > QUOTED
                ? value.substring(0, value.offsetByCodePoints(0, QUOTED)) + "…"
                : value;
        add(at, code, Map.of("value", quoted));
    }

    private void add(Element at, String code, Map<String, Object> details) {
        if (code.startsWith("bpmn.") || !file.isOnlyDrawn(at)) {
            findings.add(new Finding(resource, shown(at), code, details));
        }
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }

    private static String shown(Element part) {
        Element at = part;
        while (at.getParentNode() instanceof Element parent
                && !(at.hasAttribute("id") && HOLDERS.contains(parent.getLocalName()) && !isLoop(at))) {
            at = parent;
        }
        return at.getAttribute("id");
    }

    private static boolean isLoop(Element at) {
        return at.getLocalName().endsWith("LoopCharacteristics");
    }
}

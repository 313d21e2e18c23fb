package org.chancery.engine.model.lint;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnNode;
import org.w3c.dom.Element;

/** Collects the distinct findings of one file, each at an element that an analyst can select in the diagram. */
final class LintReport {

    /** Maximum number of characters of model text quoted in a finding. */
    private static final int MAX_QUOTE_LENGTH = 80;

    private static final Set<String> CONTAINERS = Set.of(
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
    private final BpmnDefinitions file;
    private final Set<Finding> findings = new LinkedHashSet<>();

    LintReport(String resource, BpmnDefinitions file) {
        this.resource = resource;
        this.file = file;
    }

    void add(BpmnNode node, String code) {
        add(node.element(), code);
    }

    void add(Element element, String code) {
        add(element, code, Map.of());
    }

    /** @param value replaces {@code {value}} in the message */
    void add(Element element, String code, String value) {
        String quoted = value.codePoints().count() > MAX_QUOTE_LENGTH
                ? value.substring(0, value.offsetByCodePoints(0, MAX_QUOTE_LENGTH)) + "…"
                : value;
        add(element, code, Map.of("value", quoted));
    }

    private void add(Element element, String code, Map<String, Object> details) {
        if (code.startsWith("bpmn.") || !file.isDocumentationOnly(element)) {
            findings.add(new Finding(resource, selectableElementId(element), code, details));
        }
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }

    private static String selectableElementId(Element part) {
        Element element = part;
        while (element.getParentNode() instanceof Element parent
                && !(element.hasAttribute("id") && CONTAINERS.contains(parent.getLocalName()) && !isLoop(element))) {
            element = parent;
        }
        return element.getAttribute("id");
    }

    private static boolean isLoop(Element element) {
        return element.getLocalName().endsWith("LoopCharacteristics");
    }
}

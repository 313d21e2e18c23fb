package org.chancery.engine.model.lint;

import java.util.HashSet;
import java.util.Set;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.w3c.dom.Element;

/** Checks that ids are unique (§8.3.1) and that every step has one, since records identify steps by id. */
final class IdLintRule {

    private IdLintRule() {}

    static void check(BpmnDefinitions file, LintReport report) {
        Set<String> seen = new HashSet<>();
        for (Element element : file.elements()) {
            String id = element.getAttribute("id");
            if (!id.isEmpty() && !seen.add(id)) {
                report.add(element, "bpmn.duplicate-id", id);
            }
            if (id.isBlank() && (BpmnNode.isFlowNode(element) || BpmnDom.is(element, "process"))) {
                report.add(element, "unrunnable.no-id", element.getLocalName());
            }
            // Operaton trims ids, but the authorisation and conformance checks that also parse the file do not
            if (!id.isBlank() && !id.equals(id.strip())) {
                report.add(element, "unrunnable.padded-id", id.strip());
            }
        }
    }
}

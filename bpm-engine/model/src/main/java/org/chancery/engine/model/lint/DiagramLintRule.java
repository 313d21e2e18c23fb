package org.chancery.engine.model.lint;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/**
 * Warns of nodes and flows that a diagram omits. A process or subprocess with no shapes at all has no diagram, which is
 * allowed. A flow is reported only if both its ends are drawn.
 */
final class DiagramLintRule {

    private DiagramLintRule() {}

    static void check(BpmnDefinitions file, LintReport report) {
        Set<Element> drawn = file.elements().stream()
                .filter(element -> element.hasAttribute("bpmnElement"))
                .filter(element -> !element.getLocalName().equals("BPMNPlane"))
                .flatMap(shape -> file.find(shape.getAttribute("bpmnElement")).stream())
                .collect(Collectors.toSet());
        for (BpmnScope scope : file.scopes()) {
            if (scope.nodes().stream().map(BpmnNode::element).noneMatch(drawn::contains)) {
                continue;
            }
            scope.nodes().stream()
                    .filter(node -> !drawn.contains(node.element()))
                    .forEach(node -> report.add(node, "advice.not-drawn"));
            scope.flows().stream()
                    .filter(flow -> isDrawn(flow.source(), drawn) && isDrawn(flow.target(), drawn))
                    .filter(flow -> !drawn.contains(flow.element()))
                    .forEach(flow -> report.add(flow.element(), "advice.not-drawn"));
        }
    }

    private static boolean isDrawn(Optional<BpmnNode> node, Set<Element> drawn) {
        return node.map(BpmnNode::element).filter(drawn::contains).isPresent();
    }
}

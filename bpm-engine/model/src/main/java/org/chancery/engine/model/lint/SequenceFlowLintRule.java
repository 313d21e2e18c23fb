package org.chancery.engine.model.lint;

import java.util.Optional;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnFlow;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks that a sequence flow connects two nodes of its own process or subprocess (§7.6.1, §8.4.13). */
final class SequenceFlowLintRule {

    private SequenceFlowLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        for (BpmnFlow flow : scope.flows()) {
            if (flow.source().isEmpty()) {
                reportDanglingEnd(scope, flow, flow.element().getAttribute("sourceRef"), report);
            }
            if (flow.target().isEmpty()) {
                reportDanglingEnd(scope, flow, flow.element().getAttribute("targetRef"), report);
            }
            if (flow.element().getAttribute("isImmediate").equals("false")
                    && BpmnDefinitions.processOf(flow.element())
                            .filter(BpmnDom::isExecutable)
                            .isPresent()) {
                // forbidden by the standard, but harmless, and used in a reference model of its interchange group
                report.add(flow.element(), "advice.not-immediate");
            }
        }
        for (BpmnNode node : scope.nodes()) {
            checkFlowList(node, "incoming", "targetRef", report);
            checkFlowList(node, "outgoing", "sourceRef", report);
        }
    }

    private static void reportDanglingEnd(BpmnScope scope, BpmnFlow flow, String end, LintReport report) {
        Optional<Element> elsewhere = scope.file().find(end);
        if (elsewhere.isEmpty()) {
            report.add(flow.element(), "bpmn.flow-loose", end);
        } else {
            report.add(
                    flow.element(), BpmnNode.isFlowNode(elsewhere.get()) ? "bpmn.flow-across" : "bpmn.flow-end", end);
        }
    }

    /** The engine uses the flow's endpoints and other tools use the node's lists, so they must agree. */
    private static void checkFlowList(BpmnNode node, String list, String end, LintReport report) {
        node.children(list)
                .flatMap(entry -> node.scope().file().find(entry.getTextContent()).stream())
                .filter(flow -> BpmnDom.is(flow, "sequenceFlow"))
                .filter(flow -> !BpmnDefinitions.localId(flow.getAttribute(end)).equals(node.id()))
                .forEach(flow -> report.add(node.element(), "bpmn.flow-list", flow.getAttribute("id")));
    }
}

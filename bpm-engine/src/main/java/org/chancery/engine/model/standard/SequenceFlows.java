package org.chancery.engine.model.standard;

import java.util.Optional;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks that a sequence flow connects two nodes of its own process or subprocess (§7.6.1, §8.4.13). */
final class SequenceFlows {

    private SequenceFlows() {}

    static void check(Scope scope, Faults faults) {
        for (Flow flow : scope.flows()) {
            if (flow.source().isEmpty()) {
                loose(scope, flow, flow.element().getAttribute("sourceRef"), faults);
            }
            if (flow.target().isEmpty()) {
                loose(scope, flow, flow.element().getAttribute("targetRef"), faults);
            }
            if (flow.element().getAttribute("isImmediate").equals("false")
                    && Definitions.processOf(flow.element())
                            .filter(Lint::isExecutable)
                            .isPresent()) {
                // forbidden by the standard, but harmless, and used in a reference model of its interchange group
                faults.add(flow.element(), "advice.not-immediate");
            }
        }
        for (Node node : scope.nodes()) {
            listed(node, "incoming", "targetRef", faults);
            listed(node, "outgoing", "sourceRef", faults);
        }
    }

    private static void loose(Scope scope, Flow flow, String end, Faults faults) {
        Optional<Element> elsewhere = scope.file().find(end);
        if (elsewhere.isEmpty()) {
            faults.add(flow.element(), "bpmn.flow-loose", end);
        } else {
            faults.add(flow.element(), Node.isFlowNode(elsewhere.get()) ? "bpmn.flow-across" : "bpmn.flow-end", end);
        }
    }

    /** The engine uses the flow's endpoints and other tools use the node's lists, so they must agree. */
    private static void listed(Node node, String list, String end, Faults faults) {
        node.children(list)
                .flatMap(entry -> node.scope().file().find(entry.getTextContent()).stream())
                .filter(flow -> Bpmn.is(flow, "sequenceFlow"))
                .filter(flow -> !Definitions.local(flow.getAttribute(end)).equals(node.id()))
                .forEach(flow -> faults.add(node.element(), "bpmn.flow-list", flow.getAttribute("id")));
    }
}

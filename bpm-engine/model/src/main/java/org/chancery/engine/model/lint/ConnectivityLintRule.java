package org.chancery.engine.model.lint;

import java.util.Optional;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks for missing and forbidden incoming and outgoing flows (§10.3, §10.5.2 to §10.5.4). */
final class ConnectivityLintRule {

    private ConnectivityLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        boolean hasStart = scope.has("startEvent");
        boolean hasEnd = scope.has("endEvent");
        for (BpmnNode node : scope.nodes()) {
            if (!node.incoming().isEmpty()) {
                incomingFlowError(node).ifPresent(code -> report.add(node, code));
            }
            if (!node.outgoing().isEmpty()) {
                outgoingFlowError(node).ifPresent(code -> report.add(node, code));
            }
            // without start and end events, activities and gateways start and end implicitly
            boolean missingIncoming = node.incoming().isEmpty()
                    && incomingFlowError(node).isEmpty()
                    && !node.isTrue("instantiate")
                    && (hasStart || node.isEvent());
            boolean missingOutgoing = node.outgoing().isEmpty()
                    && outgoingFlowError(node).isEmpty()
                    && (hasStart || hasEnd || node.isEvent());
            if (missingIncoming && missingOutgoing) {
                report.add(node, "bpmn.unconnected");
            } else if (missingIncoming) {
                report.add(node, "bpmn.no-incoming");
            } else if (missingOutgoing) {
                report.add(node, "bpmn.dead-end");
            }
        }
    }

    /** Returns the error code if the node must not have incoming flows. */
    private static Optional<String> incomingFlowError(BpmnNode node) {
        if (node.is("startEvent")) {
            return Optional.of("bpmn.into-start");
        }
        if (node.is("boundaryEvent")) {
            return Optional.of("bpmn.into-boundary");
        }
        return node.is("intermediateCatchEvent") && node.hasTrigger("link")
                ? Optional.of("bpmn.into-link")
                : handlerFlowError(node);
    }

    private static Optional<String> outgoingFlowError(BpmnNode node) {
        if (node.is("endEvent")) {
            return Optional.of("bpmn.out-of-end");
        }
        if (node.is("boundaryEvent") && node.hasTrigger("compensate")) {
            return Optional.of("bpmn.compensation-flow");
        }
        return node.is("intermediateThrowEvent") && node.hasTrigger("link")
                ? Optional.of("bpmn.out-of-link")
                : handlerFlowError(node);
    }

    private static Optional<String> handlerFlowError(BpmnNode node) {
        if (node.isEventSubProcess()) {
            return Optional.of("bpmn.event-subprocess-flow");
        }
        return node.isCompensationHandler() ? Optional.of("bpmn.compensation-flow") : Optional.empty();
    }
}

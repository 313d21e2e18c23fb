package org.chancery.engine.model.lint;

import java.util.Optional;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks that a boundary event is attached to an activity in its own scope (§10.5.4). */
final class BoundaryEventLintRule {

    private BoundaryEventLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        scope.nodesOfKind("boundaryEvent").forEach(event -> {
            Optional<BpmnNode> host = event.host().filter(BpmnNode::isActivity);
            if (host.isEmpty()) {
                report.add(event, "bpmn.boundary-host");
            } else if (host.get().isEventSubProcess()) {
                report.add(event, "bpmn.boundary-on-handler"); // §10.3.5: it is not part of the normal flow
            } else if (host.get().isCompensationHandler()) {
                report.add(event, "unrunnable.boundary-on-compensation");
            } else if (event.hasTrigger("escalation") && !mayEscalate(host.get())) {
                report.add(event, "unrunnable.escalation-host");
            }
        });
    }

    private static boolean mayEscalate(BpmnNode host) {
        return host.isSubProcess() || host.is("callActivity") || host.is("userTask");
    }
}

package org.chancery.engine.model.standard;

import java.util.Optional;

/** Checks that a boundary event is attached to an activity in its own scope (§10.5.4). */
final class BoundaryEvents {

    private BoundaryEvents() {}

    static void check(Scope scope, Faults faults) {
        scope.all("boundaryEvent").forEach(event -> {
            Optional<Node> host = event.host().filter(Node::isActivity);
            if (host.isEmpty()) {
                faults.add(event, "bpmn.boundary-host");
            } else if (host.get().isEventSubProcess()) {
                faults.add(event, "bpmn.boundary-on-handler"); // §10.3.5: it is not part of the normal flow
            } else if (host.get().isCompensationHandler()) {
                faults.add(event, "unrunnable.boundary-on-compensation");
            } else if (event.has("escalation") && !mayEscalate(host.get())) {
                faults.add(event, "unrunnable.escalation-host");
            }
        });
    }

    private static boolean mayEscalate(Node host) {
        return host.isSubProcess() || host.is("callActivity") || host.is("userTask");
    }
}

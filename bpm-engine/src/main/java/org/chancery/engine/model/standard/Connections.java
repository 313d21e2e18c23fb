package org.chancery.engine.model.standard;

import java.util.Optional;

/** Checks for missing and forbidden incoming and outgoing flows (§10.3, §10.5.2 to §10.5.4). */
final class Connections {

    private Connections() {}

    static void check(Scope scope, Faults faults) {
        boolean begins = scope.has("startEvent");
        boolean ends = scope.has("endEvent");
        for (Node node : scope.nodes()) {
            if (!node.incoming().isEmpty()) {
                noWayIn(node).ifPresent(code -> faults.add(node, code));
            }
            if (!node.outgoing().isEmpty()) {
                noWayOut(node).ifPresent(code -> faults.add(node, code));
            }
            // without start and end events, activities and gateways start and end implicitly
            boolean unentered = node.incoming().isEmpty()
                    && noWayIn(node).isEmpty()
                    && !node.says("instantiate")
                    && (begins || node.isEvent());
            boolean unleft =
                    node.outgoing().isEmpty() && noWayOut(node).isEmpty() && (begins || ends || node.isEvent());
            if (unentered && unleft) {
                faults.add(node, "bpmn.unconnected");
            } else if (unentered) {
                faults.add(node, "bpmn.no-incoming");
            } else if (unleft) {
                faults.add(node, "bpmn.dead-end");
            }
        }
    }

    /** Returns the error code if the node must not have incoming flows. */
    private static Optional<String> noWayIn(Node node) {
        if (node.is("startEvent")) {
            return Optional.of("bpmn.into-start");
        }
        if (node.is("boundaryEvent")) {
            return Optional.of("bpmn.into-boundary");
        }
        return node.is("intermediateCatchEvent") && node.has("link") ? Optional.of("bpmn.into-link") : apart(node);
    }

    private static Optional<String> noWayOut(Node node) {
        if (node.is("endEvent")) {
            return Optional.of("bpmn.out-of-end");
        }
        if (node.is("boundaryEvent") && node.has("compensate")) {
            return Optional.of("bpmn.compensation-flow");
        }
        return node.is("intermediateThrowEvent") && node.has("link") ? Optional.of("bpmn.out-of-link") : apart(node);
    }

    private static Optional<String> apart(Node node) {
        if (node.isEventSubProcess()) {
            return Optional.of("bpmn.event-subprocess-flow");
        }
        return node.isCompensationHandler() ? Optional.of("bpmn.compensation-flow") : Optional.empty();
    }
}

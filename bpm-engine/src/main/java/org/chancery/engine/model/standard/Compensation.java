package org.chancery.engine.model.standard;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Checks compensation handlers and the events that trigger them (§10.7). */
final class Compensation {

    private Compensation() {}

    static void check(Scope scope, Faults faults) {
        Set<Node> called = new HashSet<>();
        scope.all("boundaryEvent").filter(event -> event.has("compensate")).forEach(event -> {
            List<Node> handlers = scope.file().associated(event.id()).stream()
                    .flatMap(target -> scope.file().node(target).stream())
                    .toList();
            called.addAll(handlers);
            if (handlers.size() != 1) {
                faults.add(event, "unrunnable.no-compensation");
            } else if (!handlers.getFirst().isCompensationHandler()
                    || handlers.getFirst().scope() != scope) {
                faults.add(event, "bpmn.compensation-handler");
            }
        });
        for (Node node : scope.nodes()) {
            if (node.isCompensationHandler() && !node.isEventSubProcess() && !called.contains(node)) {
                faults.add(node, "unrunnable.compensates-nothing");
            }
            if (node.isThrowing()) {
                node.definition("compensate").ifPresent(definition -> thrown(node, definition, faults));
            }
        }
        ways(scope, faults);
    }

    private static void thrown(Node event, Element definition, Faults faults) {
        Scope scope = event.scope();
        scope.file().node(definition.getAttribute("activityRef")).ifPresent(activity -> {
            boolean inSight = activity.scope() == scope
                    || scope.isEventSubProcess()
                            && activity.scope() == scope.holder().orElseThrow().scope();
            if (!inSight || !activity.isActivity()) {
                faults.add(event.element(), "bpmn.compensation-target", activity.id());
            }
        });
        if (Set.of("false", "0").contains(definition.getAttribute("waitForCompletion"))) {
            faults.add(event, "unrunnable.always-waits");
        }
    }

    /** The engine supports one compensation handler per activity, and none for a whole process. */
    private static void ways(Scope scope, Faults faults) {
        Stream<Node> outside = scope.holder().stream().flatMap(holder -> holder.boundary().stream());
        if (scope.holder().isEmpty()) {
            compensating(scope.handlers()).forEach(start -> faults.add(start, "unrunnable.compensates-process"));
        } else {
            second(Stream.concat(outside, scope.handlers()), faults);
        }
        scope.nodes().forEach(node -> second(node.boundary().stream(), faults));
    }

    private static void second(Stream<Node> events, Faults faults) {
        compensating(events).skip(1).forEach(event -> faults.add(event, "unrunnable.same-trigger"));
    }

    private static Stream<Node> compensating(Stream<Node> events) {
        return events.filter(event -> event.has("compensate"));
    }
}

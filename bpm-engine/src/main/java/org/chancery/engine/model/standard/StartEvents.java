package org.chancery.engine.model.standard;

import java.util.List;
import java.util.stream.Stream;

/** Checks the start events of processes and each kind of subprocess (§10.3.5, §10.5.2). */
final class StartEvents {

    private StartEvents() {}

    static void check(Scope scope, Faults faults) {
        List<Node> starts = scope.all("startEvent").toList();
        if (scope.isAdHoc()) {
            Stream.concat(starts.stream(), scope.all("endEvent"))
                    .forEach(event -> faults.add(event, "bpmn.ad-hoc-event"));
        } else if (scope.isEventSubProcess()) {
            if (starts.size() != 1) {
                faults.add(scope.element(), "bpmn.event-subprocess-start");
            }
        } else if (starts.isEmpty()) {
            boolean forbidden =
                    scope.has("endEvent") && scope.nodes().stream().noneMatch(node -> node.says("instantiate"));
            faults.add(scope.element(), forbidden ? "bpmn.end-without-start" : "unrunnable.no-start");
        } else {
            // the engine allows one default start, in addition to message, signal and conditional starts
            starts.stream()
                    .filter(start ->
                            scope.holder().isPresent() || start.definitions().isEmpty() || start.has("timer"))
                    .skip(1)
                    .forEach(start -> faults.add(start, "unrunnable.second-start"));
        }
    }
}

package org.chancery.engine.model.lint;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks the start events of processes and each kind of subprocess (§10.3.5, §10.5.2). */
final class StartEventLintRule {

    private StartEventLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        List<BpmnNode> starts = scope.starts();
        if (scope.isAdHoc()) {
            Stream.concat(starts.stream(), scope.nodesOfKind("endEvent"))
                    .forEach(event -> report.add(event, "bpmn.ad-hoc-event"));
        } else if (scope.isEventSubProcess()) {
            if (starts.size() != 1) {
                report.add(scope.element(), "bpmn.event-subprocess-start");
            }
        } else if (starts.isEmpty()) {
            boolean forbidden =
                    scope.has("endEvent") && scope.nodes().stream().noneMatch(node -> node.isTrue("instantiate"));
            report.add(scope.element(), forbidden ? "bpmn.end-without-start" : "unrunnable.no-start");
        } else {
            // the engine allows one default start, in addition to message, signal and conditional starts
            starts.stream()
                    .filter(start ->
                            scope.owner().isPresent() || start.definitions().isEmpty() || start.hasTrigger("timer"))
                    .skip(1)
                    .forEach(start -> report.add(start, "unrunnable.second-start"));
        }
    }
}

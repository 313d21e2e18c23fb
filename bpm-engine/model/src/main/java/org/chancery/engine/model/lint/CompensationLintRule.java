package org.chancery.engine.model.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks compensation handlers and the events that trigger them (§10.7). */
final class CompensationLintRule {

    private CompensationLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        Set<BpmnNode> called = new HashSet<>();
        scope.nodesOfKind("boundaryEvent")
                .filter(event -> event.hasTrigger("compensate"))
                .forEach(event -> {
                    List<BpmnNode> handlers = scope.file().associationTargets(event.id()).stream()
                            .flatMap(target -> scope.file().node(target).stream())
                            .toList();
                    called.addAll(handlers);
                    if (handlers.size() != 1) {
                        report.add(event, "unrunnable.no-compensation");
                    } else if (!handlers.getFirst().isCompensationHandler()
                            || handlers.getFirst().scope() != scope) {
                        report.add(event, "bpmn.compensation-handler");
                    }
                });
        for (BpmnNode node : scope.nodes()) {
            if (node.isCompensationHandler() && !node.isEventSubProcess() && !called.contains(node)) {
                report.add(node, "unrunnable.compensates-nothing");
            }
            if (node.isThrowing()) {
                node.definition("compensate").ifPresent(definition -> checkThrowEvent(node, definition, report));
            }
        }
        checkHandlerCount(scope, report);
    }

    private static void checkThrowEvent(BpmnNode event, Element definition, LintReport report) {
        BpmnScope scope = event.scope();
        scope.file().node(definition.getAttribute("activityRef")).ifPresent(activity -> {
            boolean inScope = activity.scope() == scope
                    || scope.isEventSubProcess()
                            && activity.scope() == scope.owner().orElseThrow().scope();
            if (!inScope || !activity.isActivity()) {
                report.add(event.element(), "bpmn.compensation-target", activity.id());
            }
        });
        if (Set.of("false", "0").contains(definition.getAttribute("waitForCompletion"))) {
            report.add(event, "unrunnable.always-waits");
        }
    }

    /** The engine supports one compensation handler per activity, and none for a whole process. */
    private static void checkHandlerCount(BpmnScope scope, LintReport report) {
        Stream<BpmnNode> outside = scope.owner().stream().flatMap(holder -> holder.boundaryEvents().stream());
        if (scope.owner().isEmpty()) {
            compensationEvents(scope.eventSubProcessStarts())
                    .forEach(start -> report.add(start, "unrunnable.compensates-process"));
        } else {
            reportDuplicates(Stream.concat(outside, scope.eventSubProcessStarts()), report);
        }
        scope.nodes().forEach(node -> reportDuplicates(node.boundaryEvents().stream(), report));
    }

    private static void reportDuplicates(Stream<BpmnNode> events, LintReport report) {
        compensationEvents(events).skip(1).forEach(event -> report.add(event, "unrunnable.same-trigger"));
    }

    private static Stream<BpmnNode> compensationEvents(Stream<BpmnNode> events) {
        return events.filter(event -> event.hasTrigger("compensate"));
    }
}

package org.chancery.engine.model.lint;

import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks that cancel events are thrown inside a transaction and caught on its boundary (§10.3.5, §10.5.5). */
final class TransactionLintRule {

    private TransactionLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        Optional<BpmnNode> transaction = scope.owner().filter(holder -> holder.is("transaction"));
        scope.nodesOfKind("endEvent").filter(end -> end.hasTrigger("cancel")).forEach(end -> {
            if (transaction.isEmpty()) {
                report.add(end, isInsideTransaction(scope) ? "unrunnable.cancel-nested" : "bpmn.cancel-end");
            } else if (cancelBoundaryEvents(transaction.get()).findAny().isEmpty()) {
                report.add(end, "unrunnable.cancel-uncaught");
            }
        });
        for (BpmnNode node : scope.nodes()) {
            if (node.is("transaction")) {
                cancelBoundaryEvents(node).skip(1).forEach(event -> report.add(event, "unrunnable.same-trigger"));
            } else {
                cancelBoundaryEvents(node).forEach(event -> report.add(event, "bpmn.cancel-boundary"));
            }
        }
    }

    private static boolean isInsideTransaction(BpmnScope scope) {
        return scope.owner()
                .filter(holder -> holder.is("transaction") || isInsideTransaction(holder.scope()))
                .isPresent();
    }

    private static Stream<BpmnNode> cancelBoundaryEvents(BpmnNode host) {
        return host.boundaryEvents().stream().filter(event -> event.hasTrigger("cancel"));
    }
}

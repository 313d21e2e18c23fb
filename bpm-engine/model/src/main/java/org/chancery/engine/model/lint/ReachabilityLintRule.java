package org.chancery.engine.model.lint;

import java.util.Set;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.model.graph.GraphSearch;
import org.chancery.engine.template.TaskTemplates;

/**
 * Checks that every node is reachable and can reach an end (§13.3.1). Nodes behind a missing connection are not
 * reported, since {@link ConnectivityLintRule} reports the cause.
 */
final class ReachabilityLintRule {

    private static final Set<String> WAIT_STATES =
            Set.of("userTask", "receiveTask", "intermediateCatchEvent", "callActivity", "subProcess", "transaction");

    private ReachabilityLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        if (scope.isAdHoc()) {
            return;
        }
        Set<BpmnNode> reached = GraphSearch.reachable(
                scope.nodes().stream().filter(ReachabilityLintRule::isOrigin), BpmnNode::successors);
        scope.nodes().stream()
                .filter(node -> !reached.contains(node))
                .forEach(node -> report.add(node, "unrunnable.unreachable"));

        Set<BpmnNode> canEnd = scope.leadingTo(ReachabilityLintRule::isTerminal);
        Set<BpmnNode> canWait = scope.leadingTo(ReachabilityLintRule::isWaitState);
        for (BpmnNode node : scope.nodes()) {
            if (reached.contains(node)
                    && !canEnd.contains(node)
                    && node.incoming().size() > 1) {
                // a loop with a wait state can be ended externally; one without would never leave its transaction
                report.add(node, canWait.contains(node) ? "advice.no-path-to-end" : "unrunnable.endless");
            }
        }
    }

    private static boolean isOrigin(BpmnNode node) {
        return node.is("startEvent")
                || node.host().isEmpty()
                        && node.incoming().stream()
                                .allMatch(flow -> flow.source().isEmpty());
    }

    private static boolean isTerminal(BpmnNode node) {
        return node.is("endEvent")
                || node.successors().findAny().isEmpty()
                || node.outgoing().stream().anyMatch(flow -> flow.target().isEmpty());
    }

    private static boolean isWaitState(BpmnNode node) {
        return WAIT_STATES.contains(node.kind()) && !node.hasTrigger("link")
                || BpmnDom.extension(node.element(), "topic").isPresent()
                || BpmnDom.extension(node.element(), "delegateExpression")
                        .flatMap(TaskTemplates::findWaiting)
                        .isPresent();
    }
}

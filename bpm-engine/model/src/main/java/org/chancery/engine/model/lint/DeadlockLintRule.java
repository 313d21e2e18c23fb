package org.chancery.engine.model.lint;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnFlow;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.model.graph.GraphSearch;

/**
 * Reports parallel joins that can never receive a token on every incoming flow (§13.4.1). Deadlocks that depend on case
 * data are left to scenario tests.
 */
final class DeadlockLintRule {

    /** Maximum number of nodes to trace back from a join. */
    private static final int MAX_BACKTRACK = 200;

    private DeadlockLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        if (!scope.has("startEvent")) {
            return; // every node without an incoming flow gets a token
        }
        Stream<BpmnNode> forks = scope.nodes().stream().filter(DeadlockLintRule::isFork);
        Set<BpmnNode> forked = GraphSearch.reachable(forks.flatMap(BpmnNode::successors), BpmnNode::successors);
        Set<BpmnNode> repeated =
                GraphSearch.reachable(scope.nodes().stream().filter(DeadlockLintRule::mayRepeat), BpmnNode::successors);
        scope.nodesOfKind("parallelGateway")
                .filter(join -> join.incoming().size() > 1)
                .filter(join -> !forked.contains(join) || joinsExclusiveBranches(join, repeated))
                .forEach(join -> report.add(join, "unrunnable.deadlock"));
    }

    /** Returns whether the node can split a token. */
    private static boolean isFork(BpmnNode node) {
        return node.outgoing().size() > 1 && !node.isExclusive()
                || node.boundaryEvents().stream().anyMatch(event -> !event.isInterrupting());
    }

    /** Returns whether the node can emit more than one token per instance of its scope. */
    private static boolean mayRepeat(BpmnNode node) {
        return node.incoming().size() > 1 && !node.is("parallelGateway")
                || !node.isInterrupting()
                || node.hasTrigger("link");
    }

    /** Returns whether two incoming flows come directly from different branches of a choice that is made only once. */
    private static boolean joinsExclusiveBranches(BpmnNode join, Set<BpmnNode> repeated) {
        Map<BpmnNode, BpmnFlow> taken = new HashMap<>();
        for (BpmnFlow incoming : join.incoming()) {
            BpmnFlow flow = incoming;
            for (int steps = 0; steps < MAX_BACKTRACK && flow.source().isPresent(); steps++) {
                BpmnNode source = flow.source().get();
                if (source.isExclusive() && !repeated.contains(source)) {
                    BpmnFlow other = taken.putIfAbsent(source, flow);
                    if (other != null && !other.equals(flow)) {
                        return true;
                    }
                }
                if (source.incoming().size() != 1) {
                    break;
                }
                flow = source.incoming().getFirst();
            }
        }
        return false;
    }
}

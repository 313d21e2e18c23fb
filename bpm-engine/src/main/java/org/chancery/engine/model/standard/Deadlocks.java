package org.chancery.engine.model.standard;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Reports parallel joins that can never receive a token on every incoming flow (§13.4.1). Deadlocks that depend on case
 * data are left to scenario tests.
 */
final class Deadlocks {

    /** Maximum number of nodes to trace back from a join. */
    private static final int FARTHEST = 200;

    private Deadlocks() {}

    static void check(Scope scope, Faults faults) {
        if (!scope.has("startEvent")) {
            return; // every node without an incoming flow gets a token
        }
        Graph graph = new Graph(scope);
        Set<Node> forked =
                graph.from(scope.nodes().stream().filter(Deadlocks::forks).flatMap(fork -> graph.next(fork).stream()));
        Set<Node> repeated = graph.from(scope.nodes().stream().filter(Deadlocks::mayRepeat));
        scope.all("parallelGateway")
                .filter(join -> join.incoming().size() > 1)
                .filter(join -> !forked.contains(join) || joinsOneChoice(join, repeated))
                .forEach(join -> faults.add(join, "unrunnable.deadlock"));
    }

    /** Returns whether the node can split a token. */
    private static boolean forks(Node node) {
        return node.outgoing().size() > 1 && !chooses(node)
                || node.boundary().stream().anyMatch(event -> !event.interrupts());
    }

    private static boolean chooses(Node node) {
        return node.is("exclusiveGateway") || node.is("eventBasedGateway");
    }

    /** Returns whether the node can emit more than one token per instance of its scope. */
    private static boolean mayRepeat(Node node) {
        return node.incoming().size() > 1 && !node.is("parallelGateway") || !node.interrupts() || node.has("link");
    }

    /** Returns whether two incoming flows come directly from different branches of a choice that is made only once. */
    private static boolean joinsOneChoice(Node join, Set<Node> repeated) {
        Map<Node, Flow> taken = new HashMap<>();
        for (Flow incoming : join.incoming()) {
            Flow flow = incoming;
            for (int steps = 0; steps < FARTHEST && flow.source().isPresent(); steps++) {
                Node source = flow.source().get();
                if (chooses(source) && !repeated.contains(source)) {
                    Flow other = taken.putIfAbsent(source, flow);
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

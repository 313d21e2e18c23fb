package org.chancery.engine.model.standard;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * §13.4.1: a parallel gateway waits for a token on each incoming flow. Named is only a join at which that can never be;
 * whatever depends on a case's data is left to scenarios.
 */
final class Deadlocks {

    /** Nodes that are followed back from a join. */
    private static final int FARTHEST = 200;

    private Deadlocks() {}

    static void check(Scope scope, Faults faults) {
        if (!scope.has("startEvent")) {
            return; // each node without a way in gets a token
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

    /** Whether one token may become two. */
    private static boolean forks(Node node) {
        return node.outgoing().size() > 1 && !chooses(node)
                || node.boundary().stream().anyMatch(event -> !event.interrupts());
    }

    private static boolean chooses(Node node) {
        return node.is("exclusiveGateway") || node.is("eventBasedGateway");
    }

    /** Whether it may give off more than one token in the life of its scope. */
    private static boolean mayRepeat(Node node) {
        return node.incoming().size() > 1 && !node.is("parallelGateway") || !node.interrupts() || node.has("link");
    }

    /** Whether two of its flows come straight from different ways out of a choice that is made once. */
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

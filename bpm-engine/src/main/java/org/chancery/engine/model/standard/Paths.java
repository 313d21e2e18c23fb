package org.chancery.engine.model.standard;

import java.util.Set;
import org.chancery.engine.model.Bpmn;

/**
 * Checks that every node is reachable and can reach an end (§13.3.1). Nodes behind a missing connection are not
 * reported, since {@link Connections} reports the cause.
 */
final class Paths {

    private static final Set<String> WAITING =
            Set.of("userTask", "receiveTask", "intermediateCatchEvent", "callActivity", "subProcess", "transaction");

    private Paths() {}

    static void check(Scope scope, Faults faults) {
        if (scope.isAdHoc()) {
            return;
        }
        Graph graph = new Graph(scope);
        Set<Node> reached = graph.from(scope.nodes().stream().filter(Paths::isOrigin));
        scope.nodes().stream()
                .filter(node -> !reached.contains(node))
                .forEach(node -> faults.add(node, "unrunnable.unreachable"));

        Set<Node> ending = graph.towards(scope.nodes().stream().filter(node -> isLast(graph, node)));
        Set<Node> pausing = graph.towards(scope.nodes().stream().filter(Paths::waits));
        for (Node node : scope.nodes()) {
            if (reached.contains(node)
                    && !ending.contains(node)
                    && node.incoming().size() > 1) {
                // a loop with a wait state can be ended externally; one without would never leave its transaction
                faults.add(node, pausing.contains(node) ? "advice.no-way-out" : "unrunnable.endless");
            }
        }
    }

    private static boolean isOrigin(Node node) {
        return node.is("startEvent")
                || node.host().isEmpty()
                        && node.incoming().stream()
                                .allMatch(flow -> flow.source().isEmpty());
    }

    private static boolean isLast(Graph graph, Node node) {
        return node.is("endEvent")
                || graph.next(node).isEmpty()
                || node.outgoing().stream().anyMatch(flow -> flow.target().isEmpty());
    }

    private static boolean waits(Node node) {
        return WAITING.contains(node.kind()) && !node.has("link")
                || Bpmn.extension(node.element(), "topic").isPresent();
    }
}

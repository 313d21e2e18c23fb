package org.chancery.engine.model.standard;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths that a token can take in a scope: sequence flows, boundary events and links. */
final class Graph {

    private final Map<Node, List<Node>> next = new HashMap<>();
    private final Map<Node, List<Node>> previous = new HashMap<>();

    Graph(Scope scope) {
        Map<String, Node> landings = Links.landings(scope);
        for (Node node : scope.nodes()) {
            node.targets().forEach(target -> join(node, target));
            node.boundary().forEach(event -> join(node, event));
            if (node.isThrowing()) {
                Links.name(node).map(landings::get).ifPresent(landing -> join(node, landing));
            }
        }
    }

    private void join(Node from, Node to) {
        next.computeIfAbsent(from, any -> new ArrayList<>()).add(to);
        previous.computeIfAbsent(to, any -> new ArrayList<>()).add(from);
    }

    List<Node> next(Node node) {
        return next.getOrDefault(node, List.of());
    }

    /** Returns these nodes and all nodes reachable from them. */
    Set<Node> from(Stream<Node> nodes) {
        return closure(nodes, next);
    }

    /** Returns these nodes and all nodes from which one of them is reachable. */
    Set<Node> towards(Stream<Node> nodes) {
        return closure(nodes, previous);
    }

    private static Set<Node> closure(Stream<Node> nodes, Map<Node, List<Node>> edges) {
        Set<Node> reached = nodes.collect(Collectors.toCollection(HashSet::new));
        Deque<Node> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            edges.getOrDefault(open.pop(), List.of()).stream()
                    .filter(reached::add)
                    .forEach(open::push);
        }
        return reached;
    }
}

package org.chancery.engine.model.lint;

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
final class TokenFlowGraph {

    private final Map<BpmnNode, List<BpmnNode>> next = new HashMap<>();
    private final Map<BpmnNode, List<BpmnNode>> previous = new HashMap<>();

    TokenFlowGraph(BpmnScope scope) {
        Map<String, BpmnNode> linkTargets = LinkEventLintRule.catchEventsByName(scope);
        for (BpmnNode node : scope.nodes()) {
            node.targets().forEach(target -> addEdge(node, target));
            node.boundaryEvents().forEach(event -> addEdge(node, event));
            if (node.isThrowing()) {
                LinkEventLintRule.name(node).map(linkTargets::get).ifPresent(linkTarget -> addEdge(node, linkTarget));
            }
        }
    }

    private void addEdge(BpmnNode from, BpmnNode to) {
        next.computeIfAbsent(from, any -> new ArrayList<>()).add(to);
        previous.computeIfAbsent(to, any -> new ArrayList<>()).add(from);
    }

    List<BpmnNode> successors(BpmnNode node) {
        return next.getOrDefault(node, List.of());
    }

    /** Returns these nodes and all nodes reachable from them. */
    Set<BpmnNode> reachableFrom(Stream<BpmnNode> nodes) {
        return closure(nodes, next);
    }

    /** Returns these nodes and all nodes from which one of them is reachable. */
    Set<BpmnNode> leadingTo(Stream<BpmnNode> nodes) {
        return closure(nodes, previous);
    }

    private static Set<BpmnNode> closure(Stream<BpmnNode> nodes, Map<BpmnNode, List<BpmnNode>> edges) {
        Set<BpmnNode> reached = nodes.collect(Collectors.toCollection(HashSet::new));
        Deque<BpmnNode> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            edges.getOrDefault(open.pop(), List.of()).stream()
                    .filter(reached::add)
                    .forEach(open::push);
        }
        return reached;
    }
}

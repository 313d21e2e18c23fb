package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.model.graph.GraphSearch;
import org.w3c.dom.Element;

/**
 * The possible control flow of a process, ignoring conditions. Edges follow sequence flows and links, enter and leave
 * subprocesses and called processes from the same files, and lead to boundary events and event subprocesses.
 */
final class ReachabilityGraph {

    /** @param leavesSource whether the token leaves the source, rather than starting a parallel branch */
    private record Edge(BpmnNode to, boolean leavesSource) {}

    /** Bounds the time and memory of one check, since edges and traversals can be quadratic in the number of steps. */
    static final class Budget {

        /** The number of steps and edges that may still be visited. */
        private int remaining = 2_000_000;

        void spend(int steps) {
            remaining = Math.max(remaining - steps, -1);
            if (remaining < 0) {
                throw new BudgetExceededException();
            }
        }
    }

    /** Thrown by the constructor or a traversal when the {@link Budget} is exhausted. */
    static final class BudgetExceededException extends RuntimeException {}

    private final Budget budget;
    private final Map<BpmnNode, List<Edge>> edgesBySource = new HashMap<>();
    private final Map<String, BpmnScope> processes;
    private final List<BpmnNode> starts;

    /** @param processes all processes in the same files, by key */
    ReachabilityGraph(BpmnScope process, Map<String, BpmnScope> processes, Budget budget) {
        this.budget = budget;
        this.processes = processes;
        this.starts = process.starts();
        GraphSearch.reachable(Stream.of(process), this::connectScope);
    }

    List<BpmnNode> starts() {
        return starts;
    }

    /** Returns the boundary events that fire independently of the step's performer: timers, messages, conditions. */
    Stream<BpmnNode> externalBoundaryEvents(BpmnNode step) {
        return edgesFrom(step).stream()
                .map(Edge::to)
                .filter(node -> node.is("boundaryEvent") && !hasPropagatingTrigger(node));
    }

    /** Returns the steps reachable from the sources without entering a step that matches {@code stops}. */
    SequencedSet<BpmnNode> reachableFrom(Collection<BpmnNode> sources, Predicate<BpmnNode> stops) {
        return GraphSearch.reachable(
                sources.stream().filter(stops.negate()),
                node -> edgesFrom(node).stream().map(Edge::to).filter(stops.negate()));
    }

    /** Returns the ends that a case can reach without any branch passing a step that matches the predicate. */
    List<BpmnNode> endsWithout(Predicate<BpmnNode> required) {
        Set<BpmnNode> lastFirst = reachableFrom(starts, required.or(ReachabilityGraph::isThrowingEnd))
                .reversed();
        Set<BpmnNode> open = new HashSet<>();
        for (boolean grown = true; grown; ) {
            grown = false;
            for (BpmnNode node : lastFirst) {
                grown |= canEndUnmatched(node, open) && open.add(node);
            }
        }
        return reachableFrom(starts, node -> !open.contains(node)).stream()
                .filter(this::isEnd)
                .toList();
    }

    private boolean isEnd(BpmnNode node) {
        return edgesFrom(node).stream().noneMatch(Edge::leavesSource);
    }

    /**
     * One matching branch suffices among parallel branches, but every alternative must match. An inclusive gateway is
     * optimistically treated as parallel, since its combinations depend on the conditions.
     */
    private boolean canEndUnmatched(BpmnNode node, Set<BpmnNode> open) {
        Map<Boolean, List<BpmnNode>> byExclusive = edgesFrom(node).stream()
                .filter(Edge::leavesSource)
                .map(Edge::to)
                .collect(Collectors.partitioningBy(
                        to -> node.isExclusive() || to.is("boundaryEvent") || to.is("startEvent")));
        List<BpmnNode> parallel = byExclusive.get(false);
        return isEnd(node)
                || byExclusive.get(true).stream().anyMatch(open::contains)
                || !parallel.isEmpty() && open.containsAll(parallel);
    }

    private List<Edge> edgesFrom(BpmnNode node) {
        List<Edge> edges = edgesBySource.getOrDefault(node, List.of());
        budget.spend(1 + edges.size());
        return edges;
    }

    private void addEdge(BpmnNode node, BpmnNode to, boolean leavesSource) {
        budget.spend(1);
        edgesBySource.computeIfAbsent(node, none -> new ArrayList<>()).add(new Edge(to, leavesSource));
    }

    /**
     * Connects the steps of one scope.
     *
     * @return the scopes that they lead into
     */
    private Stream<BpmnScope> connectScope(BpmnScope scope) {
        for (Element child : BpmnDom.children(scope.element()).toList()) {
            budget.spend(1);
            scope.file().nodeOf(child).ifPresent(this::connectNode);
            if (BpmnDom.is(child, "sequenceFlow")) { // another rule reports dangling references
                Optional<BpmnNode> target = scope.node(child.getAttribute("targetRef"));
                scope.node(child.getAttribute("sourceRef")).stream()
                        .flatMap(this::exits)
                        .forEach(exit -> target.ifPresent(to -> addEdge(exit, to, true)));
            }
        }
        return scope.nodes().stream().flatMap(node -> innerScope(node).stream());
    }

    private void connectNode(BpmnNode node) {
        node.host().ifPresent(host -> {
            addEdge(host, node, isInterrupting(node));
            if (hasPropagatingTrigger(node)) {
                innerScope(host).stream().flatMap(this::throwEvents).forEach(event -> addEdge(event, node, false));
            }
        });
        node.linkTarget().ifPresent(target -> addEdge(node, target, true));
        boolean byEvent = node.isEventSubProcess();
        for (BpmnNode start : innerScope(node).map(BpmnScope::starts).orElse(List.of())) {
            for (BpmnNode entry : byEvent ? node.scope().starts() : List.of(node)) {
                addEdge(entry, start, !byEvent || isInterrupting(start));
            }
        }
    }

    /** Returns where a step's outgoing flows start: at the end events of its inner scope, or at the step itself. */
    private Stream<BpmnNode> exits(BpmnNode step) {
        return innerScope(step)
                .map(content -> children(content).filter(node -> node.is("endEvent") && !isThrowingEnd(node)))
                .orElseGet(() -> Stream.of(step));
    }

    /** Returns the events in a scope, at any depth, that throw an error, escalation or cancellation. */
    private Stream<BpmnNode> throwEvents(BpmnScope scope) {
        return children(scope)
                .flatMap(node -> node.isSubProcess()
                        ? throwEvents(scope.file().scopeOf(node.element()))
                        : Stream.of(node).filter(event -> event.isThrowing() && hasPropagatingTrigger(event)));
    }

    private static boolean hasPropagatingTrigger(BpmnNode event) {
        return event.hasTrigger("error") || event.hasTrigger("escalation") || event.hasTrigger("cancel");
    }

    private Stream<BpmnNode> children(BpmnScope scope) {
        budget.spend(scope.nodes().size());
        return scope.nodes().stream();
    }

    /** Returns the scope that a step contains or calls; empty if there is none in these files. */
    private Optional<BpmnScope> innerScope(BpmnNode step) {
        if (step.is("callActivity")) {
            return Optional.ofNullable(processes.get(step.attribute("calledElement")));
        }
        return step.isSubProcess() ? Optional.of(step.scope().file().scopeOf(step.element())) : Optional.empty();
    }

    /** Such an end event continues at its catch event, which has its own edge. */
    private static boolean isThrowingEnd(BpmnNode end) {
        return end.is("endEvent")
                && end.scope().owner().isPresent()
                && (end.hasTrigger("error") || end.hasTrigger("cancel"));
    }

    private static boolean isInterrupting(BpmnNode event) {
        return event.isInterrupting() && !event.hasTrigger("compensate");
    }
}

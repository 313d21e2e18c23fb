package org.chancery.engine.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

/**
 * The possible control flow of a process, ignoring conditions. Edges follow sequence flows and links, enter and leave
 * subprocesses and called processes from the same files, and lead to boundary events and event subprocesses.
 */
final class ReachabilityGraph {

    /** @param leavesSource whether the token leaves the source, rather than starting a parallel branch */
    private record Edge(Element to, boolean leavesSource) {}

    /** Bounds the time and memory of one check, since edges and traversals can be quadratic in the number of steps. */
    static final class Budget {

        /** The number of steps and edges that may still be visited. */
        private int remaining = 2_000_000;

        private void spend(int steps) {
            remaining = Math.max(remaining - steps, -1);
            if (remaining < 0) {
                throw new BudgetExceededException();
            }
        }
    }

    /** Thrown by the constructor or a traversal when the {@link Budget} is exhausted. */
    static final class BudgetExceededException extends RuntimeException {}

    private static final Set<String> PROPAGATING_TRIGGERS =
            Set.of("errorEventDefinition", "escalationEventDefinition", "cancelEventDefinition");

    private final Budget budget;
    private final Map<Element, List<Edge>> edgesBySource = new HashMap<>();
    private final Map<String, Element> processes;
    private final List<Element> starts;

    /** @param processes all processes in the same files, by key */
    ReachabilityGraph(Element process, Map<String, Element> processes, Budget budget) {
        this.budget = budget;
        this.processes = processes;
        this.starts = starts(process);
        Set<Element> seen = new HashSet<>(Set.of(process));
        Deque<Element> scopes = new ArrayDeque<>(seen);
        while (!scopes.isEmpty()) {
            connectScope(scopes.pop()).filter(seen::add).forEach(scopes::push);
        }
    }

    List<Element> starts() {
        return starts;
    }

    /** Returns the boundary events that fire independently of the step's performer: timers, messages, conditions. */
    Stream<Element> externalBoundaryEvents(Element step) {
        return edgesFrom(step).stream()
                .map(Edge::to)
                .filter(node -> BpmnDom.is(node, "boundaryEvent") && !hasPropagatingTrigger(node));
    }

    /** Returns the steps reachable from the sources without entering a step that matches {@code stops}. */
    SequencedSet<Element> reachableFrom(Collection<Element> sources, Predicate<Element> stops) {
        SequencedSet<Element> reached = new LinkedHashSet<>();
        Deque<Element> next = new ArrayDeque<>(sources);
        while (!next.isEmpty()) {
            Element node = next.poll();
            if (!stops.test(node) && reached.add(node)) {
                edgesFrom(node).forEach(edge -> next.add(edge.to()));
            }
        }
        return reached;
    }

    /** Returns the ends that a case can reach without any branch passing a step that matches the predicate. */
    List<Element> endsWithout(Predicate<Element> required) {
        Set<Element> lastFirst = reachableFrom(starts, required.or(ReachabilityGraph::isThrowingEnd))
                .reversed();
        Set<Element> open = new HashSet<>();
        for (boolean grown = true; grown; ) {
            grown = false;
            for (Element node : lastFirst) {
                grown |= canEndUnmatched(node, open) && open.add(node);
            }
        }
        return reachableFrom(starts, node -> !open.contains(node)).stream()
                .filter(this::isEnd)
                .toList();
    }

    private boolean isEnd(Element node) {
        return edgesFrom(node).stream().noneMatch(Edge::leavesSource);
    }

    /**
     * One matching branch suffices among parallel branches, but every alternative must match. An inclusive gateway is
     * optimistically treated as parallel, since its combinations depend on the conditions.
     */
    private boolean canEndUnmatched(Element node, Set<Element> open) {
        boolean exclusive = BpmnDom.is(node, "exclusiveGateway") || BpmnDom.is(node, "eventBasedGateway");
        Map<Boolean, List<Element>> byExclusive = edgesFrom(node).stream()
                .filter(Edge::leavesSource)
                .map(Edge::to)
                .collect(Collectors.partitioningBy(
                        to -> exclusive || BpmnDom.is(to, "boundaryEvent") || BpmnDom.is(to, "startEvent")));
        List<Element> parallel = byExclusive.get(false);
        return isEnd(node)
                || byExclusive.get(true).stream().anyMatch(open::contains)
                || !parallel.isEmpty() && open.containsAll(parallel);
    }

    private List<Edge> edgesFrom(Element node) {
        List<Edge> edges = edgesBySource.getOrDefault(node, List.of());
        budget.spend(1 + edges.size());
        return edges;
    }

    private void addEdge(Element node, Element to, boolean leavesSource) {
        budget.spend(1);
        if (node != null && to != null) { // another rule reports dangling references
            edgesBySource.computeIfAbsent(node, none -> new ArrayList<>()).add(new Edge(to, leavesSource));
        }
    }

    /**
     * Connects the steps of one scope.
     *
     * @return the scopes that they lead into
     */
    private Stream<Element> connectScope(Element scope) {
        Map<String, Element> steps = new HashMap<>();
        children(scope).forEach(step -> steps.put(step.getAttribute("id"), step));
        List<Element> inner = new ArrayList<>();
        for (Element node : BpmnDom.children(scope).toList()) {
            if (BpmnDom.is(node, "sequenceFlow")) {
                Element target = steps.get(node.getAttribute("targetRef"));
                exits(steps.get(node.getAttribute("sourceRef"))).forEach(exit -> addEdge(exit, target, true));
            } else if (BpmnDom.is(node, "boundaryEvent")) {
                Element host = steps.get(node.getAttribute("attachedToRef"));
                addEdge(host, node, isInterrupting(node));
                if (host != null && hasPropagatingTrigger(node) && innerScope(host) instanceof Element content) {
                    throwEvents(content).forEach(event -> addEdge(event, node, false));
                }
            } else if (BpmnDom.is(node, "intermediateThrowEvent")
                    && !linkName(node).isEmpty()) {
                children(scope)
                        .filter(other -> BpmnDom.is(other, "intermediateCatchEvent")
                                && linkName(other).equals(linkName(node)))
                        .forEach(other -> addEdge(node, other, true));
            } else if (innerScope(node) instanceof Element content) {
                inner.add(content);
                boolean byEvent = node.getAttribute("triggeredByEvent").equals("true");
                for (Element start : starts(content)) {
                    (byEvent ? starts(scope) : List.of(node))
                            .forEach(entry -> addEdge(entry, start, !byEvent || isInterrupting(start)));
                }
            }
        }
        return inner.stream();
    }

    /** Returns where a step's outgoing flows start: at the end events of its inner scope, or at the step itself. */
    private Stream<Element> exits(Element step) {
        return step != null && innerScope(step) instanceof Element content
                ? children(content).filter(node -> BpmnDom.is(node, "endEvent") && !isThrowingEnd(node))
                : Stream.of(step);
    }

    /** Returns the events in a scope, at any depth, that throw an error, escalation or cancellation. */
    private Stream<Element> throwEvents(Element scope) {
        return children(scope).flatMap(node -> {
            boolean throwing = BpmnDom.is(node, "endEvent") || BpmnDom.is(node, "intermediateThrowEvent");
            return throwing
                    ? Stream.of(node).filter(ReachabilityGraph::hasPropagatingTrigger)
                    : innerScope(node) == node ? throwEvents(node) : Stream.empty();
        });
    }

    private static boolean hasPropagatingTrigger(Element event) {
        return BpmnDom.children(event).anyMatch(kind -> PROPAGATING_TRIGGERS.contains(kind.getLocalName()));
    }

    private Stream<Element> children(Element scope) {
        List<Element> all = BpmnDom.children(scope).toList();
        budget.spend(all.size());
        return all.stream();
    }

    /** Returns the scope that a step contains or calls; {@code null} if there is none in these files. */
    private Element innerScope(Element step) {
        if (BpmnDom.is(step, "callActivity")) {
            return processes.get(step.getAttribute("calledElement"));
        }
        return BpmnDom.is(step, "subProcess") || BpmnDom.is(step, "transaction") ? step : null;
    }

    /** Such an end event continues at its catch event, which has its own edge. */
    private static boolean isThrowingEnd(Element end) {
        return BpmnDom.is(end, "endEvent")
                && !BpmnDom.is((Element) end.getParentNode(), "process")
                && BpmnDom.children(end)
                        .anyMatch(kind ->
                                BpmnDom.is(kind, "errorEventDefinition") || BpmnDom.is(kind, "cancelEventDefinition"));
    }

    private static boolean isInterrupting(Element event) {
        return !event.getAttribute("cancelActivity").equals("false")
                && !event.getAttribute("isInterrupting").equals("false")
                && BpmnDom.children(event).noneMatch(kind -> BpmnDom.is(kind, "compensateEventDefinition"));
    }

    private static String linkName(Element event) {
        return BpmnDom.children(event)
                .filter(kind -> BpmnDom.is(kind, "linkEventDefinition"))
                .map(kind -> kind.getAttribute("name"))
                .findFirst()
                .orElse("");
    }

    private List<Element> starts(Element scope) {
        return children(scope).filter(node -> BpmnDom.is(node, "startEvent")).toList();
    }
}

package org.chancery.engine.conformance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.conformance.ProcessNode.Flow;

/**
 * Checks that a parallel or inclusive join fires exactly when it is enabled, and consumes one token per incoming flow
 * (BPMN 2.0 §13.3). Records do not say on which flow an instance arrived, so waiting tokens are interchangeable. A token
 * that was placed by hand counts for any flow.
 */
record JoinChecker(ReplayScope scope, ProcessNode join, FindingCollector findings) {

    /** The flow of a token that has appeared without a cause. It counts for no flow. */
    static final String UNEXPLAINED = "?";

    /** Checks the firing that has ended the instances in {@link ReplayScope#joinArrivals}. */
    void checkFiring(RecordStep step) {
        if (!consumeRound(step)) {
            scope.joinArrivals.remove(join.id());
            findings.addDeviation(step, join.id(), "join-surplus", Map.of());
        }
    }

    /** Checks one or more firings whose outgoing flows are recorded later. */
    void checkFirings(RecordStep step) {
        do {
            ReplayScope.adjustCount(scope.pendingExits, join.id(), 1);
        } while (!consumeRound(step));
    }

    /** Consumes one token per flow, and returns whether that accounts for all ended instances. */
    private boolean consumeRound(RecordStep step) {
        List<String> tokens = new ArrayList<>(scope.joinArrivals.remove(join.id()));
        int consumed = tokens.size();
        List<ReplayedActivity> waiting = scope.openInstances(join.id());
        waiting.forEach(token -> tokens.add(token.via));
        List<Flow> filled = filledBy(tokens).stream().limit(consumed).toList();
        long placed = tokens.stream()
                .filter(via -> via.isEmpty()
                        || scope.migration.isPresent() && filledBy(List.of(via)).isEmpty())
                .count();
        int usable = (int) Math.min(Math.min(consumed, join.incoming().size()), filled.size() + placed);
        filled.forEach(flow -> tokens.remove(flow.id()));
        Set<String> missing = join.incoming().stream()
                .filter(flow -> !filled.contains(flow))
                .filter(flow ->
                        join.is(ProcessNode.Kind.PARALLEL) || tokens.contains(flow.id()) || isAwaited(flow, filled))
                .map(Flow::source)
                .collect(Collectors.toCollection(TreeSet::new));
        if (usable < join.incoming().size() && !missing.isEmpty()) {
            findings.addDeviation(step, join.id(), "join-early", Map.of("waiting", String.join(", ", missing)));
            usable = consumed;
        } else if (usable == 0 || tokens.contains(UNEXPLAINED)) {
            usable = consumed; // already reported as unexplained
        }
        tokens.sort(Comparator.comparing(via -> filledBy(List.of(via)).isEmpty()));
        waiting.forEach(token -> token.via = tokens.removeFirst());
        if (usable < consumed) {
            scope.joinArrivals.put(join.id(), new ArrayList<>(tokens.subList(0, consumed - usable)));
        }
        return usable == consumed;
    }

    /** Reports a join that is enabled at the end of a record, if the positions of all tokens are known. */
    void checkWaiting(RecordStep step) {
        boolean known = scope.migration.isEmpty()
                && scope.tokens.isEmpty()
                && scope.pendingExits.isEmpty()
                && scope.pendingFlows.isEmpty()
                && scope.awaited.isEmpty();
        List<Flow> filled = filledBy(
                scope.openInstances(join.id()).stream().map(token -> token.via).toList());

        if (known
                && !scope.reported
                && !filled.isEmpty()
                && join.incoming().stream()
                        .allMatch(flow -> filled.contains(flow)
                                || join.is(ProcessNode.Kind.INCLUSIVE) && !isAwaited(flow, filled))) {
            scope.reported = true;
            findings.addDeviation(
                    step,
                    join.id(),
                    "not-continued",
                    Map.of("flow", filled.getFirst().id()));
        }
    }

    private List<Flow> filledBy(List<String> tokens) {
        return join.incoming().stream()
                .filter(flow -> tokens.contains(flow.id()))
                .toList();
    }

    /** Returns whether some token can reach the empty flow, but none of the filled ones. */
    private boolean isAwaited(Flow empty, List<Flow> filled) {
        Set<String> awaited = upstream(List.of(empty));
        awaited.removeAll(upstream(filled));
        return scope.tokens.stream().anyMatch(token -> awaited.contains(token.flow))
                || scope.activities.stream().anyMatch(activity -> awaited.contains(activity.node.id()))
                || scope.pendingFlows.stream()
                        .anyMatch(pending -> pending.certain() && !Collections.disjoint(awaited, pending.flows()))
                || scope.pendingExits.keySet().stream()
                        .filter(id -> !id.equals(join.id()))
                        .flatMap(id -> scope.model.node(id).stream())
                        .anyMatch(node -> node.outgoing().stream().map(Flow::id).allMatch(awaited::contains));
    }

    /** Returns the ids of the flows and nodes that lead to these flows without passing the join. */
    private Set<String> upstream(List<Flow> flows) {
        Set<String> found = new HashSet<>();
        Deque<ProcessNode> open = new ArrayDeque<>();
        for (Flow flow : flows) {
            found.add(flow.id());
            scope.model.node(flow.source()).ifPresent(open::add);
        }
        while (!open.isEmpty()) {
            ProcessNode node = open.pop();
            if (!node.id().equals(join.id()) && found.add(node.id())) {
                node.incoming().forEach(flow -> found.add(flow.id()));
                open.addAll(scope.model.predecessors(node));
            }
        }
        return found;
    }
}

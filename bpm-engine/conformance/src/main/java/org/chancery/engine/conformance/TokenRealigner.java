package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** After a step without a cause, consumes the nearest upstream token so that the fault is reported only once. */
final class TokenRealigner {

    private final ReplayedCaseState state;
    private final FindingCollector findings;

    TokenRealigner(ReplayedCaseState state, FindingCollector findings) {
        this.state = state;
        this.findings = findings;
    }

    private record Candidate(List<String> skipped, Runnable consume) {}

    ActivationChecker.Cause reportAndRealign(RecordStep step, ReplayScope scope, ProcessNode node) {
        Map<String, ProcessModel.Route> routes = scope.model.routesTo(node);
        Optional<Candidate> nearest = Stream.of(
                        scope.tokens.stream()
                                .filter(token -> routes.containsKey(token.target.id()))
                                .map(token -> new Candidate(
                                        routes.get(token.target.id()).skipped(), () -> scope.tokens.remove(token))),
                        scope.activities.stream()
                                .filter(activity -> routes.containsKey(activity.node.id()))
                                .map(activity -> new Candidate(
                                        routes.get(activity.node.id()).skipped(), () -> state.close(activity))),
                        // prefer these to elements not yet left, whose flows are recorded separately
                        scope.pendingFlows.stream()
                                .flatMap(pending -> pending.flows().stream()
                                        .flatMap(flow -> skippedBetween(scope, flow, node, routes).stream()
                                                .map(skipped -> new Candidate(
                                                        skipped,
                                                        () -> scope.consumePendingFlow(pending.from(), flow))))),
                        scope.pendingExits.keySet().stream()
                                .filter(routes::containsKey)
                                .map(ended -> new Candidate(
                                        withoutFirst(routes.get(ended).skipped()),
                                        () -> consumeExit(scope, ended, node, routes))),
                        scope.awaited.stream()
                                .filter(awaited -> routes.containsKey(awaited.cancelled()))
                                .map(awaited -> new Candidate(
                                        withoutFirst(
                                                routes.get(awaited.cancelled()).skipped()),
                                        () -> scope.awaited.remove(awaited))),
                        scope.model.startEvent(scope.node).stream()
                                .filter(start -> !scope.started && routes.containsKey(start.id()))
                                .map(start ->
                                        new Candidate(routes.get(start.id()).skipped(), () -> scope.started = true)))
                .flatMap(candidates -> candidates)
                .min(Comparator.comparingInt(candidate -> candidate.skipped().size()));
        nearest.ifPresent(candidate -> candidate.consume().run());
        scope.reported = true;
        findings.addDeviation(
                step,
                node.id(),
                nearest.filter(candidate -> !candidate.skipped().isEmpty()).isPresent() ? "skipped" : "not-reached",
                nearest.map(candidate -> Map.of("skipped", String.join(", ", candidate.skipped())))
                        .orElse(Map.of()));
        return new ActivationChecker.Cause("", step.at());
    }

    /** Returns the elements between a flow and the node; empty if the flow does not lead there. */
    private static Optional<List<String>> skippedBetween(
            ReplayScope scope, String flow, ProcessNode node, Map<String, ProcessModel.Route> routes) {
        return scope.model
                .flow(flow)
                .map(ProcessNode.Flow::target)
                .flatMap(target -> target.equals(node.id())
                        ? Optional.of(List.<String>of())
                        : Optional.ofNullable(routes.get(target)).map(ProcessModel.Route::skipped));
    }

    /** Consumes one unrecorded outgoing flow. After an asynchronous end, the others may follow in later records. */
    private static void consumeExit(
            ReplayScope scope, String ended, ProcessNode node, Map<String, ProcessModel.Route> routes) {
        ReplayScope.adjustCount(scope.pendingExits, ended, -1);
        Optional<ProcessNode> from =
                scope.model.node(ended).filter(source -> source.asyncAfter() && !source.is(ProcessNode.Kind.EXCLUSIVE));
        List<String> flows = new ArrayList<>(from.map(source ->
                        source.outgoing().stream().map(ProcessNode.Flow::id).toList())
                .orElse(List.of()));
        flows.stream()
                .filter(flow -> skippedBetween(scope, flow, node, routes).isPresent())
                .min(Comparator.comparingInt(flow ->
                        skippedBetween(scope, flow, node, routes).orElseThrow().size()))
                .ifPresent(flows::remove);
        if (!flows.isEmpty()) {
            scope.pendingFlows.add(new ReplayScope.PendingFlows(
                    ended, List.copyOf(flows), from.orElseThrow().is(ProcessNode.Kind.PARALLEL)));
        }
    }

    private static List<String> withoutFirst(List<String> skipped) {
        return skipped.subList(1, skipped.size());
    }
}

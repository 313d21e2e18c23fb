package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.conformance.Node.Kind;
import org.chancery.engine.conformance.Node.Trigger;

/** Checks that every open case has a running timer or deadline, and that no timer is overdue. */
final class Omissions {

    /** The time that a busy engine may take to fire a timer. */
    private static final Duration GRACE = Duration.ofMinutes(10);

    /** A timer that has yet to fire. */
    private record Waiting(Node timer, Optional<Instant> due) {}

    private final CaseState state;
    private final Clocks clocks;

    Omissions(CaseState state, Clocks clocks) {
        this.state = state;
        this.clocks = clocks;
    }

    /** @param now time of the log's newest record */
    List<Finding> at(String caseName, long leaf, Instant now) {
        List<Finding> omissions = new ArrayList<>();
        if (state.ended || state.root().isEmpty()) {
            return omissions;
        }
        List<Waiting> timers = state.scopes().stream().flatMap(this::waiting).toList();
        boolean told = state.dueUntil.filter(until -> !until.isBefore(now)).isPresent();
        if (timers.isEmpty() && !told) {
            omissions.add(omission(caseName, leaf, "", "no-clock", Map.of()));
        }
        for (Waiting waiting : timers) {
            waiting.due()
                    .filter(due -> due.plus(GRACE).isBefore(now))
                    .ifPresent(due -> omissions.add(
                            omission(caseName, leaf, waiting.timer().id(), "overdue", Map.of("due", due.toString()))));
        }
        return omissions;
    }

    private static Finding omission(
            String caseName, long leaf, String element, String code, Map<String, String> details) {
        return new Finding(Finding.Kind.OMISSION, caseName, leaf, -1, element, code, details);
    }

    private Stream<Waiting> waiting(Scope scope) {
        // an interrupting event subprocess also cancels the other event subprocesses' timers
        boolean stopped = scope.visits.stream().anyMatch(visit -> scope.model.interrupts(visit.node));
        Stream<Waiting> events = scope.model.within(scope.node).stream()
                .filter(node -> !scope.frame && !stopped && node.is(Kind.EVENT_SUBPROCESS))
                .flatMap(node -> scope.model.start(node).stream()
                        .filter(start -> start.triggeredBy(Trigger.TIMER))
                        .flatMap(start -> waiting(start, scope.since, scope, scope.came.get(node.id()))));
        return Stream.concat(events, scope.visits.stream().flatMap(visit -> waiting(scope, visit)));
    }

    private Stream<Waiting> waiting(Scope scope, Visit visit) {
        Node at = visit.node;
        return scope.model.nodes().values().stream()
                .filter(node -> node.triggeredBy(Trigger.TIMER))
                // boundary timers belong to the multi-instance body, not its instances
                .filter(node -> !scope.frame
                                && node.is(Kind.BOUNDARY)
                                && node.attachedTo().equals(at.id())
                        || node == at
                        || at.is(Kind.EVENT_GATEWAY)
                                && node.in().stream()
                                        .anyMatch(flow -> flow.source().equals(at.id())))
                .flatMap(node -> waiting(node, visit.since, scope, visit.came.get(node.id())));
    }

    /** Returns the timer, unless it has already fired as often as it may. */
    private Stream<Waiting> waiting(Node timer, Instant since, Scope scope, Coming come) {
        Coming so = Objects.requireNonNullElse(come, Coming.NEVER);
        return clocks.mayCome(timer, scope, so.times() + 1)
                ? Stream.of(new Waiting(timer, clocks.next(timer, since, scope, so)))
                : Stream.of();
    }
}

package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.conformance.ProcessNode.Trigger;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Checks that every open case has a running timer or deadline, and that no timer is overdue. */
final class OmissionChecker {

    /** The time that a busy engine may take to fire a timer. */
    private static final Duration GRACE = Duration.ofMinutes(10);

    /** A timer that has yet to fire. */
    private record PendingTimer(ProcessNode timer, Optional<Instant> due) {}

    private final ReplayedCaseState state;
    private final EventTimingChecker timing;

    OmissionChecker(ReplayedCaseState state, EventTimingChecker timing) {
        this.state = state;
        this.timing = timing;
    }

    /** @param now time of the log's newest record */
    List<CheckerFinding> check(String caseName, long leaf, Instant now) {
        List<CheckerFinding> omissions = new ArrayList<>();
        if (state.ended || state.root().isEmpty()) {
            return omissions;
        }
        List<PendingTimer> timers =
                state.scopes().stream().flatMap(this::pendingTimers).toList();
        boolean hasDeadline =
                state.dueUntil.filter(until -> !until.isBefore(now)).isPresent();
        if (timers.isEmpty() && !hasDeadline) {
            omissions.add(omission(caseName, leaf, "", "no-clock", Map.of()));
        }
        for (PendingTimer pending : timers) {
            pending.due()
                    .filter(due -> due.plus(GRACE).isBefore(now))
                    .ifPresent(due -> omissions.add(
                            omission(caseName, leaf, pending.timer().id(), "overdue", Map.of("due", due.toString()))));
        }
        return omissions;
    }

    private static CheckerFinding omission(
            String caseName, long leaf, String element, String code, Map<String, String> details) {
        return new CheckerFinding(CheckerFinding.Kind.OMISSION, caseName, leaf, -1, element, code, details);
    }

    private Stream<PendingTimer> pendingTimers(ReplayScope scope) {
        // an interrupting event subprocess also cancels the other event subprocesses' timers
        boolean stopped = scope.activities.stream().anyMatch(activity -> scope.model.isInterrupting(activity.node));
        Stream<PendingTimer> events = scope.model.children(scope.node).stream()
                .filter(node -> !scope.multiInstanceBody && !stopped && node.is(Kind.EVENT_SUBPROCESS))
                .flatMap(node -> scope.model.startEvent(node).stream()
                        .filter(start -> start.isTriggeredBy(Trigger.TIMER))
                        .flatMap(start -> pendingTimers(start, scope.since, scope, scope.occurrences.get(node.id()))));
        return Stream.concat(events, scope.activities.stream().flatMap(activity -> pendingTimers(scope, activity)));
    }

    private Stream<PendingTimer> pendingTimers(ReplayScope scope, ReplayedActivity activity) {
        return scope.timersOf(activity.node).stream()
                .flatMap(node -> pendingTimers(node, activity.since, scope, activity.occurrences.get(node.id())));
    }

    /** Returns the timer, unless it has already fired as often as it may. */
    private Stream<PendingTimer> pendingTimers(
            ProcessNode timer, Instant since, ReplayScope scope, EventOccurrences recorded) {
        EventOccurrences occurrences = Objects.requireNonNullElse(recorded, EventOccurrences.NEVER);
        return timing.canOccur(timer, since, scope, occurrences)
                ? Stream.of(new PendingTimer(timer, timing.nextDueDate(timer, since, scope, occurrences)))
                : Stream.of();
    }
}

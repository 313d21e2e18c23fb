package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Checks interrupting events with an asynchronous continuation. They cancel their target immediately but appear in a
 * later record, so they are checked against the time and facts at the cancellation.
 */
final class AsyncEventChecker {

    /** The reason each event could not have occurred at a cancellation, by event id; empty if it could. */
    record Violations(Map<String, Optional<CheckerFinding>> byEvent) {

        boolean hasEvents() {
            return !byEvent.isEmpty();
        }

        /**
         * Returns the findings for the cancellation: none if an event could occur, only unchecked ones if one might.
         */
        List<CheckerFinding> forCancellation() {
            if (byEvent.values().stream().anyMatch(Optional::isEmpty)) {
                return List.of();
            }
            List<CheckerFinding> all =
                    byEvent.values().stream().flatMap(Optional::stream).toList();
            List<CheckerFinding> unchecked = all.stream()
                    .filter(finding -> finding.kind() != CheckerFinding.Kind.DEVIATION)
                    .toList();
            return unchecked.isEmpty() ? all : unchecked;
        }

        /** Returns the finding to report once this event is known to be the one that occurred. */
        Optional<CheckerFinding> forEvent(ProcessNode event) {
            return forCancellation().isEmpty() ? byEvent.getOrDefault(event.id(), Optional.empty()) : Optional.empty();
        }
    }

    private final EventTimingChecker timers;

    AsyncEventChecker(EventTimingChecker timers) {
        this.timers = timers;
    }

    /** Checks the boundary events that may have cancelled the activity. Inner multi-instance ones have none. */
    Violations checkBoundaryEvents(RecordStep step, ReplayedActivity activity) {
        ReplayScope scope = activity.scope;
        return scope.multiInstanceBody
                ? new Violations(Map.of())
                : collect(
                        scope.model.nodes().values().stream()
                                .filter(event -> event.interruptsAsync(activity.node))
                                .toList(),
                        event -> timers.findViolation(step, event, activity.since, scope));
    }

    /** Checks the event subprocesses that may have cancelled everything in the scope. */
    Violations checkEventSubprocesses(RecordStep step, ReplayScope scope) {
        return scope.multiInstanceBody
                ? new Violations(Map.of())
                : collect(
                        scope.model.children(scope.node).stream()
                                .filter(event -> event.is(Kind.EVENT_SUBPROCESS)
                                        && event.asyncBefore()
                                        && scope.model.isInterrupting(event))
                                .toList(),
                        event -> scope.model
                                .startEvent(event)
                                .flatMap(start -> timers.findViolation(step, start, scope.since, scope)));
    }

    private static Violations collect(
            List<ProcessNode> events, Function<ProcessNode, Optional<CheckerFinding>> violation) {
        return new Violations(events.stream().collect(Collectors.toMap(ProcessNode::id, violation)));
    }
}

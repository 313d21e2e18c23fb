package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.conformance.Node.Kind;

/**
 * Checks interrupting events with an asynchronous continuation. They cancel their target immediately but appear in a
 * later record, so they are checked against the time and facts at the cancellation.
 */
final class LaterEvents {

    /** The reason each event could not have occurred at a cancellation, by event id; empty if it could. */
    record Objections(Map<String, Optional<Finding>> byEvent) {

        boolean isAnyEvent() {
            return !byEvent.isEmpty();
        }

        /**
         * Returns the findings for the cancellation: none if an event could occur, only unchecked ones if one might.
         */
        List<Finding> ofAll() {
            if (byEvent.values().stream().anyMatch(Optional::isEmpty)) {
                return List.of();
            }
            List<Finding> all =
                    byEvent.values().stream().flatMap(Optional::stream).toList();
            List<Finding> doubts = all.stream()
                    .filter(one -> one.kind() == Finding.Kind.NOT_JUDGED)
                    .toList();
            return doubts.isEmpty() ? all : doubts;
        }

        /** Returns the finding to report once this event is known to be the one that occurred. */
        Optional<Finding> of(Node event) {
            return ofAll().isEmpty() ? byEvent.getOrDefault(event.id(), Optional.empty()) : Optional.empty();
        }
    }

    private final Clocks clocks;

    LaterEvents(Clocks clocks) {
        this.clocks = clocks;
    }

    /** Checks the boundary events that may have cancelled the activity. Inner multi-instance ones have none. */
    Objections atHost(Step step, Visit visit) {
        Scope scope = visit.scope;
        return scope.frame
                ? new Objections(Map.of())
                : of(
                        scope.model.nodes().values().stream()
                                .filter(event -> event.stopsLater(visit.node))
                                .toList(),
                        event -> clocks.objection(step, event, visit.since, scope));
    }

    /** Checks the event subprocesses that may have cancelled everything in the scope. */
    Objections inScope(Step step, Scope scope) {
        return scope.frame
                ? new Objections(Map.of())
                : of(
                        scope.model.within(scope.node).stream()
                                .filter(event -> event.is(Kind.EVENT_SUBPROCESS)
                                        && event.waitsBefore()
                                        && scope.model.interrupts(event))
                                .toList(),
                        event -> scope.model
                                .start(event)
                                .flatMap(start -> clocks.objection(step, start, scope.since, scope)));
    }

    private static Objections of(List<Node> events, Function<Node, Optional<Finding>> objection) {
        return new Objections(events.stream().collect(Collectors.toMap(Node::id, objection)));
    }
}

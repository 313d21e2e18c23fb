package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.conformance.ProcessNode.Kind;

/** Determines why an element may start, with one rule per kind of activation (BPMN 2.0 chapter 13). */
final class ActivationChecker {

    /**
     * The flow whose token was consumed, if any, and the time since which the element has waited.
     *
     * @param enclosing whether it was started manually to enclose another element
     */
    record Cause(String via, Instant since, boolean enclosing) {

        Cause(String via, Instant since) {
            this(via, since, false);
        }
    }

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final EventTimingChecker timers;
    private final MultiInstanceChecker instances;
    private final FindingCollector findings;

    ActivationChecker(
            ReplayedCaseState state,
            RecordCheckState recordState,
            EventTimingChecker timers,
            MultiInstanceChecker instances,
            FindingCollector findings) {
        this.state = state;
        this.recordState = recordState;
        this.timers = timers;
        this.instances = instances;
        this.findings = findings;
    }

    /** Finds and consumes the cause. If there is none, reports it and takes the nearest token to continue checking. */
    Cause consumeCause(RecordStep step, ReplayScope scope, ProcessNode node) {
        Optional<ManualIntervention.StartMode> manual = recordState.interventions.stream()
                .flatMap(intervention -> intervention.tryStart(scope, node).stream())
                .findFirst();
        if (manual.isPresent()) {
            scope.started = true;
            return new Cause("", step.timerStart(), manual.get() == ManualIntervention.StartMode.AROUND);
        }
        Optional<Cause> cause = switch (node.kind()) {
            case START -> fromStartEvent(scope);
            case BOUNDARY -> fromBoundaryEvent(step, scope, node);
            case EVENT_SUBPROCESS -> fromEventSubprocess(step, scope, node);
            default ->
                node.forCompensation()
                        ? fromCompensationHandler(step, scope, node)
                        : scope.multiInstanceBody
                                ? instances.checkStart(step, scope)
                                : fromEventGateway(step, scope, node).or(() -> fromToken(step, scope, node));
        };
        return cause.orElseGet(() -> {
            Cause guess = new TokenRealigner(state, findings).reportAndRealign(step, scope, node);
            return node.isJoin() && guess.via().isEmpty() ? new Cause(JoinChecker.UNEXPLAINED, guess.since()) : guess;
        });
    }

    private static Optional<Cause> fromStartEvent(ReplayScope scope) {
        boolean first = !scope.started;
        scope.started = true;
        return first ? Optional.of(new Cause("", scope.since)) : Optional.empty();
    }

    private Optional<Cause> fromBoundaryEvent(RecordStep step, ReplayScope scope, ProcessNode node) {
        String host = node.attachedTo();
        if (node.isTriggeredBy(ProcessNode.Trigger.COMPENSATION)) {
            return Optional.empty();
        }
        if (!node.event().interrupting()) {
            Optional<ReplayedActivity> hostActivity = scope.openInstances(host).stream()
                    .min(Comparator.comparingInt(activity -> activity.occurrences
                            .getOrDefault(node.id(), EventOccurrences.NEVER)
                            .count()))
                    .or(() -> recordState.ended.stream()
                            .filter(ended ->
                                    ended.scope == scope && ended.node.id().equals(host))
                            .findFirst());
            return hostActivity
                    .filter(activity -> tryOccur(step, node, node, activity.since, scope, activity.occurrences))
                    .map(activity -> new Cause("", activity.since));
        }
        Optional<ReplayedActivity> stopped = recordState.lastCancelled(scope, host);
        if (stopped.isPresent()) {
            recordState.allowCancellation(stopped.get());
            timers.check(step, node, stopped.get().since, scope);
            return Optional.of(new Cause("", stopped.get().since));
        }
        Optional<ReplayScope.AwaitedEvent> before = consumeAwaited(step, scope, node);
        if (before.isPresent()) {
            return Optional.of(new Cause("", before.get().since()));
        }
        List<ReplayedActivity> open = scope.openInstances(host);
        if (open.isEmpty()) {
            return Optional.empty();
        }
        findings.addDeviation(step, node.id(), "not-stopped", Map.of("open", host));
        state.close(open.getFirst());
        return Optional.of(new Cause("", open.getFirst().since));
    }

    /** Counts an occurrence of a non-interrupting event, checks its timing and returns whether it is allowed. */
    private boolean tryOccur(
            RecordStep step,
            ProcessNode node,
            ProcessNode event,
            Instant since,
            ReplayScope scope,
            Map<String, EventOccurrences> occurrences) {
        EventOccurrences before = occurrences.getOrDefault(node.id(), EventOccurrences.NEVER);
        boolean allowed = before.count() == 0 || timers.canOccur(event, since, scope, before);
        if (allowed) {
            occurrences.put(node.id(), timers.check(step, event, since, scope, before));
        }
        return allowed;
    }

    private Optional<Cause> fromEventSubprocess(RecordStep step, ReplayScope scope, ProcessNode node) {
        Optional<ProcessNode> start = scope.model.startEvent(node);
        if (start.isPresent() && start.get().isTriggeredBy(ProcessNode.Trigger.COMPENSATION)) {
            return fromCompensationSubprocess(step, scope, node);
        }
        boolean interrupts = scope.model.isInterrupting(node);
        Optional<ReplayScope.AwaitedEvent> before = consumeAwaited(step, scope, node);
        if (before.isEmpty() && interrupts) {
            start.ifPresent(event -> timers.check(step, event, scope.since, scope));
        } else if (before.isEmpty()
                && !start.map(event -> tryOccur(step, node, event, scope.since, scope, scope.occurrences))
                        .orElse(true)) {
            return Optional.empty();
        }
        if (interrupts) {
            if (!scope.activities.isEmpty()) {
                findings.addDeviation(step, node.id(), "not-stopped", Map.of("open", scope.openElements()));
                List.copyOf(scope.activities).forEach(state::close);
            }
            scope.clear();
        }
        return Optional.of(new Cause("", step.timerStart()));
    }

    /** Consumes an interruption that an earlier record made for this event, which was checked at that time. */
    private Optional<ReplayScope.AwaitedEvent> consumeAwaited(RecordStep step, ReplayScope scope, ProcessNode event) {
        Optional<ReplayScope.AwaitedEvent> before = scope.consumeAwaited(event);
        before.ifPresent(found -> found.violations()
                .forEvent(event)
                .ifPresentOrElse(
                        violation -> findings.add(step.locate(violation)),
                        () -> recordOccurrence(event, found, scope)));
        return before;
    }

    private void recordOccurrence(ProcessNode event, ReplayScope.AwaitedEvent before, ReplayScope scope) {
        ProcessNode timer =
                event.is(Kind.EVENT_SUBPROCESS) ? scope.model.startEvent(event).orElse(event) : event;
        timers.recordOccurrence(timer, before.since(), scope, EventOccurrences.NEVER);
    }

    /** A completed subprocess may run its own compensation event subprocess once. */
    private Optional<Cause> fromCompensationSubprocess(RecordStep step, ReplayScope scope, ProcessNode node) {
        boolean requested = state.isCompensating() || recordState.compensated;
        if (!requested || !scope.compensable.containsKey(node.id())) {
            return Optional.empty();
        }
        ReplayScope.adjustCount(scope.compensable, node.id(), -1);
        scope.compensatesItself = true;
        return Optional.of(new Cause("", step.timerStart()));
    }

    /** A handler may start during compensation, once for each completion of its activity. */
    private Optional<Cause> fromCompensationHandler(RecordStep step, ReplayScope scope, ProcessNode node) {
        boolean requested = state.isCompensating() || recordState.compensated;
        if (!requested || !scope.compensable.containsKey(node.attachedTo())) {
            return Optional.empty();
        }
        ReplayScope.adjustCount(scope.compensable, node.attachedTo(), -1);
        return Optional.of(new Cause("", step.timerStart()));
    }

    /** An event after an event-based gateway must cancel the gateway. */
    private Optional<Cause> fromEventGateway(RecordStep step, ReplayScope scope, ProcessNode node) {
        for (ProcessNode.Flow flow : node.incoming()) {
            Optional<ProcessNode> gateway = scope.model.node(flow.source()).filter(at -> at.is(Kind.EVENT_GATEWAY));
            if (gateway.isPresent()) {
                Optional<ReplayedActivity> stopped = recordState.lastCancelled(scope, flow.source());
                List<ReplayedActivity> open = scope.openInstances(flow.source());
                if (stopped.isPresent()) {
                    recordState.allowCancellation(stopped.get());
                    recordState.cancelled.removeIf(found -> found.activity() == stopped.get());
                    return Optional.of(new Cause(flow.id(), stopped.get().since));
                }
                if (!open.isEmpty()) {
                    findings.addDeviation(step, node.id(), "not-stopped", Map.of("open", flow.source()));
                    state.close(open.getFirst());
                    return Optional.of(new Cause(flow.id(), open.getFirst().since));
                }
            }
        }
        return Optional.empty();
    }

    /** Consumes a token from an incoming flow. A join prefers a flow that it has no token from yet. */
    private Optional<Cause> fromToken(RecordStep step, ReplayScope scope, ProcessNode node) {
        List<ReplayScope.Token> waiting = scope.tokens.stream()
                .filter(token -> token.target.id().equals(node.id()))
                .toList();
        Optional<ReplayScope.Token> token = waiting.stream()
                .filter(found -> scope.openInstances(node.id()).stream().noneMatch(open -> open.via.equals(found.flow))
                        && !scope.joinArrivals
                                .getOrDefault(node.id(), List.of())
                                .contains(found.flow))
                .findFirst()
                .or(() -> waiting.stream().findFirst());
        token.ifPresent(scope.tokens::remove);
        return token.map(found -> new Cause(found.flow, step.timerStart()));
    }
}

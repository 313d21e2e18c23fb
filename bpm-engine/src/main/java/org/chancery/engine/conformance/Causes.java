package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.conformance.Node.Kind;

/** Determines why an element may start, with one rule per kind of activation (BPMN 2.0 chapter 13). */
final class Causes {

    /**
     * The flow whose token was consumed, if any, and the time since which the element has waited.
     *
     * @param around whether it was started manually to enclose another element
     */
    record Cause(String via, Instant since, boolean around) {

        Cause(String via, Instant since) {
            this(via, since, false);
        }
    }

    private final CaseState state;
    private final RecordNotes notes;
    private final Clocks clocks;
    private final Instances instances;
    private final Findings findings;

    Causes(CaseState state, RecordNotes notes, Clocks clocks, Instances instances, Findings findings) {
        this.state = state;
        this.notes = notes;
        this.clocks = clocks;
        this.instances = instances;
        this.findings = findings;
    }

    /** Finds and consumes the cause. If there is none, reports it and takes the nearest token to continue checking. */
    Cause of(Step step, Scope scope, Node node) {
        Optional<Intervention.Begin> byHand = notes.interventions.stream()
                .flatMap(one -> one.begins(scope, node).stream())
                .findFirst();
        if (byHand.isPresent()) {
            scope.begun = true;
            return new Cause("", step.begun(), byHand.get() == Intervention.Begin.AROUND);
        }
        Optional<Cause> cause = switch (node.kind()) {
            case START -> started(scope);
            case BOUNDARY -> boundary(step, scope, node);
            case EVENT_SUBPROCESS -> eventSubprocess(step, scope, node);
            default ->
                node.compensates()
                        ? compensation(step, scope, node)
                        : scope.frame
                                ? instances.begins(step, scope)
                                : behindGateway(step, scope, node).or(() -> token(step, scope, node));
        };
        return cause.orElseGet(() -> new Repairs(state, findings).notReached(step, scope, node));
    }

    private static Optional<Cause> started(Scope scope) {
        boolean first = !scope.begun;
        scope.begun = true;
        return first ? Optional.of(new Cause("", scope.since)) : Optional.empty();
    }

    private Optional<Cause> boundary(Step step, Scope scope, Node node) {
        String host = node.attachedTo();
        if (node.triggeredBy(Node.Trigger.COMPENSATION)) {
            return Optional.empty();
        }
        if (!node.event().interrupting()) {
            Optional<Visit> beside = scope.open(host).stream()
                    .min(Comparator.comparingInt(visit ->
                            visit.came.getOrDefault(node.id(), Coming.NEVER).times()))
                    .or(() -> notes.ended.stream()
                            .filter(ended ->
                                    ended.scope == scope && ended.node.id().equals(host))
                            .findFirst());
            return beside.filter(visit -> comes(step, node, node, visit.since, scope, visit.came))
                    .map(visit -> new Cause("", visit.since));
        }
        Optional<Visit> stopped = notes.stopped(scope, host);
        if (stopped.isPresent()) {
            notes.ground(stopped.get());
            clocks.check(step, node, stopped.get().since, scope);
            return Optional.of(new Cause("", stopped.get().since));
        }
        Optional<Scope.Awaited> before = awaited(step, scope, node);
        if (before.isPresent()) {
            return Optional.of(new Cause("", before.get().since()));
        }
        List<Visit> open = scope.open(host);
        if (open.isEmpty()) {
            return Optional.empty();
        }
        findings.deviation(step, node.id(), "not-stopped", Map.of("open", host));
        state.close(open.getFirst());
        return Optional.of(new Cause("", open.getFirst().since));
    }

    /** Counts an occurrence of a non-interrupting event, checks its timing and returns whether it is allowed. */
    private boolean comes(Step step, Node node, Node event, Instant since, Scope scope, Map<String, Coming> came) {
        int time = came.merge(node.id(), Coming.NEVER.again(step.begun()), (before, now) -> before.again(now.last()))
                .times();
        boolean may = clocks.mayCome(event, scope, time);
        if (may) {
            clocks.check(step, event, since, scope, time);
        }
        return may;
    }

    private Optional<Cause> eventSubprocess(Step step, Scope scope, Node node) {
        Optional<Node> start = scope.model.start(node);
        if (start.isPresent() && start.get().triggeredBy(Node.Trigger.COMPENSATION)) {
            return compensating(step, scope, node);
        }
        boolean interrupts = scope.model.interrupts(node);
        Optional<Scope.Awaited> before = awaited(step, scope, node);
        if (before.isEmpty() && interrupts) {
            start.ifPresent(event -> clocks.check(step, event, scope.since, scope));
        } else if (before.isEmpty()
                && !start.map(event -> comes(step, node, event, scope.since, scope, scope.came))
                        .orElse(true)) {
            return Optional.empty();
        }
        if (interrupts) {
            if (!scope.visits.isEmpty()) {
                findings.deviation(step, node.id(), "not-stopped", Map.of("open", scope.openElements()));
                List.copyOf(scope.visits).forEach(state::close);
            }
            scope.clear();
        }
        return Optional.of(new Cause("", step.begun()));
    }

    /** Consumes an interruption that an earlier record made for this event, which was checked at that time. */
    private Optional<Scope.Awaited> awaited(Step step, Scope scope, Node event) {
        Optional<Scope.Awaited> before = scope.awaited(event);
        before.ifPresent(found -> found.objections()
                .of(event)
                .ifPresentOrElse(objection -> findings.add(objection.at(step)), () -> came(event, found, scope)));
        return before;
    }

    private void came(Node event, Scope.Awaited before, Scope scope) {
        Node timer = event.is(Kind.EVENT_SUBPROCESS) ? scope.model.start(event).orElse(event) : event;
        clocks.came(timer, before.since(), scope, 1);
    }

    /** A completed subprocess may run its own compensation event subprocess once. */
    private Optional<Cause> compensating(Step step, Scope scope, Node node) {
        boolean asked = state.compensates() || notes.compensated;
        if (!asked || !scope.done.containsKey(node.id())) {
            return Optional.empty();
        }
        Scope.count(scope.done, node.id(), -1);
        scope.compensatesItself = true;
        return Optional.of(new Cause("", step.begun()));
    }

    /** A handler may start during compensation, once for each completion of its activity. */
    private Optional<Cause> compensation(Step step, Scope scope, Node node) {
        boolean asked = state.compensates() || notes.compensated;
        if (!asked || !scope.done.containsKey(node.attachedTo())) {
            return Optional.empty();
        }
        Scope.count(scope.done, node.attachedTo(), -1);
        return Optional.of(new Cause("", step.begun()));
    }

    /** An event after an event-based gateway must cancel the gateway. */
    private Optional<Cause> behindGateway(Step step, Scope scope, Node node) {
        for (Node.Flow flow : node.in()) {
            Optional<Node> gateway = scope.model.node(flow.source()).filter(at -> at.is(Kind.EVENT_GATEWAY));
            if (gateway.isPresent()) {
                Optional<Visit> stopped = notes.stopped(scope, flow.source());
                List<Visit> open = scope.open(flow.source());
                if (stopped.isPresent()) {
                    notes.ground(stopped.get());
                    notes.stopped.removeIf(found -> found.visit() == stopped.get());
                    return Optional.of(new Cause(flow.id(), stopped.get().since));
                }
                if (!open.isEmpty()) {
                    findings.deviation(step, node.id(), "not-stopped", Map.of("open", flow.source()));
                    state.close(open.getFirst());
                    return Optional.of(new Cause(flow.id(), open.getFirst().since));
                }
            }
        }
        return Optional.empty();
    }

    /** Consumes a token from an incoming flow. A join prefers a flow that it has no token from yet. */
    private Optional<Cause> token(Step step, Scope scope, Node node) {
        List<Scope.Token> waiting = scope.tokens.stream()
                .filter(token -> token.target.id().equals(node.id()))
                .toList();
        Optional<Scope.Token> token = waiting.stream()
                .filter(found -> scope.open(node.id()).stream().noneMatch(open -> open.via.equals(found.flow))
                        && !scope.gathered.getOrDefault(node.id(), List.of()).contains(found.flow))
                .findFirst()
                .or(() -> waiting.stream().findFirst());
        token.ifPresent(scope.tokens::remove);
        return token.map(found -> new Cause(found.flow, step.begun()));
    }
}

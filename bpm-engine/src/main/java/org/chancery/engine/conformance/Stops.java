package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Checks cancelled activity instances and processes: that they were open, and what could have cancelled them. */
final class Stops {

    private final CaseState state;
    private final RecordNotes notes;
    private final Findings findings;
    private final LaterEvents events;

    Stops(CaseState state, RecordNotes notes, Clocks clocks, Findings findings) {
        this.state = state;
        this.notes = notes;
        this.findings = findings;
        this.events = new LaterEvents(clocks);
    }

    /**
     * Checks a cancellation. An instance without a tag has no recorded start, because it started and was cancelled in
     * the same record.
     *
     * @param begin starts such an instance
     */
    void stopped(Step step, Function<Step, Optional<Visit>> begin) {
        Optional<Scope> process = state.process(step);
        if (process.isPresent()) {
            stopProcess(step, process.get());
            return;
        }
        Optional<Visit> visit = state.visit(step.visit()).or(() -> Optional.ofNullable(notes.gone.get(step.visit())));
        if (visit.isEmpty() && step.visit().isEmpty() && onlyWaited(step)) {
            return;
        }
        if (visit.isEmpty() && step.visit().isEmpty()) {
            visit = begin.apply(step);
            visit.ifPresent(state::open);
        } else if (visit.isEmpty() && !(state.compensates() && compensatesItself(step))) {
            findings.deviation(step, step.element(), state.ended ? "after-end" : "not-begun", Map.of());
        }
        visit.ifPresent(stopped -> {
            gone(stopped);
            state.close(stopped);
            note(step, stopped);
        });
    }

    private boolean onlyWaited(Step step) {
        return notes.interventions.stream()
                .anyMatch(one -> one instanceof Modification modification && modification.tellsOfWaiting(step.node()));
    }

    private void note(Step step, Visit visit) {
        notes.stopped.add(
                new RecordNotes.Stopped(visit, step, events.atHost(step, visit), events.inScope(step, visit.scope)));
    }

    /** The engine records a self-compensating subprocess as a cancellation with a new tag. */
    private boolean compensatesItself(Step step) {
        return state.reviveWhole(step.visit(), step.element()).isPresent();
    }

    /** Remembers removed instances, because children may be recorded after their cancelled parent. */
    private void gone(Visit visit) {
        notes.gone.put(visit.tag, visit);
        visit.inside.ifPresent(inside -> List.copyOf(inside.visits).forEach(this::gone));
    }

    private void stopProcess(Step step, Scope scope) {
        boolean emptied = scope.isEmpty() && notes.interventions.stream().anyMatch(Modification.class::isInstance);
        notes.ground(scope);
        List.copyOf(scope.visits).forEach(this::gone);
        state.close(scope);
        if (scope.visit.isEmpty()) {
            state.end(step);
            if (!emptied) {
                findings.deviation(step, scope.node.id(), "stopped-from-outside", Map.of());
            }
        } else {
            note(step, new Visit(step.visit(), scope.node, scope, false, "", scope.since));
        }
    }
}

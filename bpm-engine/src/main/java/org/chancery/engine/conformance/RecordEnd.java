package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.conformance.Node.Kind;

/** Checks the state at the end of a record: a transaction must leave every token in a wait state. */
final class RecordEnd {

    private final CaseState state;
    private final RecordNotes notes;
    private final Feel feel;
    private final Findings findings;
    private final Optional<Step> last;

    RecordEnd(CaseState state, RecordNotes notes, Feel feel, Findings findings, Optional<Step> last) {
        this.state = state;
        this.notes = notes;
        this.feel = feel;
        this.findings = findings;
        this.last = last;
    }

    void check() {
        notes.interventions.stream()
                .flatMap(one -> one.lacking(state).stream())
                .forEach(id -> last.ifPresent(step -> findings.deviation(step, id, "not-carried-out", Map.of())));
        stops();
        new Answers(notes, feel, findings).check();
        notes.taken.forEach(taken -> Exits.later(feel, notes, findings, taken));
        notes.unlessStopped.stream()
                .filter(unless -> !notes.isStopped(unless))
                .forEach(unless -> unless.finding().run());
        last.ifPresent(step -> state.scopes().forEach(scope -> goesOn(step, scope)));
    }

    /** Checks that each cancellation has a cause in the same record. */
    private void stops() {
        // outer scopes first, because their event also cancels everything inside
        notes.stopped.stream()
                .sorted(Comparator.comparingInt(stopped -> stopped.visit().scope.depth()))
                .forEach(this::forEventToCome);
        notes.stopped.stream()
                .filter(stopped -> !notes.isGrounded(stopped.visit()))
                .forEach(stopped -> findings.deviation(
                        stopped.step(), stopped.visit().node.id(), "stopped-without-cause", Map.of()));
    }

    /** An interrupting event cancels immediately, but the event itself may appear in a later record. */
    private void forEventToCome(RecordNotes.Stopped stopped) {
        Visit visit = stopped.visit();
        Scope scope = visit.scope;
        if (notes.isGrounded(visit)) {
            return;
        }
        boolean all = scope.visits.isEmpty() && stopped.inScope().isAnyEvent();
        if (stopped.atHost().isAnyEvent()) {
            await(scope, visit.node, visit.since, all ? stopped.either() : stopped.atHost());
            notes.ground(visit);
        } else if (all) {
            scope.clear();
            await(scope, scope.node, scope.since, stopped.inScope());
            notes.ground(scope);
        }
    }

    private void await(Scope scope, Node stopped, Instant since, LaterEvents.Objections objections) {
        objections.ofAll().forEach(findings::add);
        scope.awaited.add(new Scope.Awaited(stopped.id(), since, objections));
    }

    private void goesOn(Step step, Scope scope) {
        for (Scope.Token token : scope.tokens) {
            if (!token.told && !mayWait(scope, token)) {
                token.told = true;
                findings.deviation(step, token.target.id(), "not-continued", Map.of("flow", token.flow));
            }
        }
        List.copyOf(scope.leaving.keySet()).stream()
                .filter(id -> scope.model.node(id).filter(Node::waitsAfter).isEmpty())
                .forEach(id -> {
                    scope.leaving.remove(id);
                    scope.told = true;
                    findings.deviation(step, id, "flow-missing", Map.of());
                });
        List.copyOf(scope.gathered.keySet()).forEach(id -> gathered(step, scope, id));
        boolean over = scope.begun && scope.isEmpty() && !scope.told && !scope.endsLater && !state.ended;
        if (over) {
            scope.told = true;
            findings.deviation(step, scope.node.id(), "end-missing", Map.of());
        }
    }

    /** Checks a join with no recorded outgoing flow, which is valid only before an asynchronous continuation. */
    private void gathered(Step step, Scope scope, String id) {
        Optional<Node> join = scope.model.node(id).filter(Node::waitsAfter);
        if (join.isPresent()) {
            String last = scope.gathered.get(id).removeLast();
            new Exits(feel, notes, findings).join(step, scope, join.get(), last);
            Scope.count(scope.leaving, id, 1);
        } else {
            scope.gathered.remove(id);
            scope.told = true;
            findings.deviation(step, id, "flow-missing", Map.of());
        }
    }

    private static boolean mayWait(Scope scope, Scope.Token token) {
        boolean after = scope.model
                .flow(token.flow)
                .flatMap(flow -> scope.model.node(flow.source()))
                .filter(Node::waitsAfter)
                .isPresent();
        return after || token.target.waitsBefore() || token.target.is(Kind.OTHER);
    }
}

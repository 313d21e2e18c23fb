package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.conformance.Node.Kind;

/**
 * Replays one case's transitions against its model. Handles starts and ends; see also {@link Stops} and
 * {@link Departures}.
 */
final class CaseReplay {

    /** Transition types that do not move a case's tokens. */
    private static final Set<String> MOVE_NOTHING = Set.of(
            "entered",
            "delegated",
            "defects-notice",
            "attached",
            "attachment-withdrawn",
            "status",
            "twin-read",
            "rated",
            "rating-settled",
            "alert-case-opened",
            "incident",
            "incident-resolved",
            "job-failed",
            "retries",
            "message-sent",
            "message-received",
            "message-delivered",
            "message-returned");

    private final Library library;
    private final Feel feel;
    private final Deployed deployed;
    private final Findings findings;
    private final CaseState state = new CaseState();
    private final Clocks clocks;
    private final Duties duties;
    private final Erasing erasing;
    private final LegalTime legalTime;
    private RecordNotes notes = new RecordNotes();
    private Optional<Step> last = Optional.empty();
    /**
     * The first entry that cannot be checked, because of a missing model, an unreadable record or a checker failure.
     */
    private long seenUntil = Long.MAX_VALUE;

    CaseReplay(String caseName, Library library, Feel feel, Deployed deployed) {
        this.library = library;
        this.feel = feel;
        this.deployed = deployed;
        findings = new Findings(caseName);
        clocks = new Clocks(feel, findings);
        duties = new Duties(state, findings);
        erasing = new Erasing(state, findings);
        legalTime = new LegalTime(state, findings);
    }

    CaseState state() {
        return state;
    }

    Findings findings() {
        return findings;
    }

    Clocks clocks() {
        return clocks;
    }

    /** Returns whether checking has stopped, for both deviations and omissions. */
    boolean isBlind() {
        return seenUntil < Long.MAX_VALUE;
    }

    /** Reports a record that does not disclose what happened. Nothing after it can be checked. */
    void unseen(long leaf, String code) {
        findings.add(Finding.Kind.NOT_JUDGED, leaf, -1, "", code, Map.of());
        blindFrom(leaf);
    }

    private void blindFrom(long leaf) {
        seenUntil = Math.min(seenUntil, leaf);
    }

    /**
     * Checks the next transition. If the checker itself fails, the case's position is lost and checking stops; earlier
     * findings remain.
     */
    void apply(Step step) {
        try {
            if (Recordings.areTold(step)) {
                last = Optional.of(step);
                new Recordings(state, findings, seenUntil).judge(step);
            } else if (erasing.takes(step, isBlind())) {
                last = Optional.of(step);
            } else if (isBlind()) {
                toldToEnd(step);
            } else {
                last = Optional.of(step);
                judge(step);
            }
        } catch (RuntimeException | StackOverflowError e) {
            failed(step, e);
        }
    }

    /** Reports a failure. A stack overflow is caused by deeply nested input; other JVM errors stop the checker. */
    private void failed(Step step, Throwable failure) {
        findings.add(
                Finding.Kind.NOT_JUDGED,
                step.leaf(),
                step.number(),
                step.element(),
                "judge-failed",
                JudgeFailure.details(failure));
        blindFrom(step.leaf());
        toldToEnd(step);
    }

    /** Trusts the record for the end of an uncheckable case, since its certificate is not due before then. */
    private void toldToEnd(Step step) {
        boolean end = step.type().equals("completed") || step.type().equals("cancelled");
        boolean whole = step.visit().isEmpty() && step.scope().isEmpty();
        boolean process =
                step.model().filter(model -> model.key().equals(step.element())).isPresent();
        if (end && whole && process && !state.ended) {
            state.end(step);
        }
    }

    private void judge(Step step) {
        clocks.passes(step);
        if (LegalTime.isTold(step)) {
            legalTime.judge(step);
            return;
        }
        switch (step.type()) {
            case "started" -> begin(step).ifPresent(state::open);
            case "passed" ->
                begin(step).ifPresent(visit -> {
                    state.open(visit);
                    end(step, visit);
                });
            case "completed" -> completed(step);
            case "cancelled" -> new Stops(state, notes, clocks, findings).stopped(step, this::begin);
            case "taken" -> new Departures(state, notes, feel, findings).taken(step);
            case "claimed", "assigned", "released" ->
                state.visit(step.visit())
                        .filter(visit -> visit.node.is(Kind.USER))
                        .ifPresent(visit -> duties.held(step, visit));
            case "stood-in" -> duties.separation.stoodIn(step);
            case "variable" -> variables(step);
            case "decision" ->
                scopeOf(step)
                        .ifPresent(scope -> new Rulings(library, deployed, feel, notes, findings).decided(step, scope));
            case "modified", "migrated", "moved" -> {
                if (!new Interventions(state, notes, library, findings).judge(step)) {
                    blindFrom(step.leaf());
                }
            }
            default -> {
                if (Interventions.ORDERS.contains(step.type())) {
                    Interventions.requireRole(step, notes, findings);
                } else if (!MOVE_NOTHING.contains(step.type())) {
                    findings.unjudged(step, step.element(), "element-kind", Set.of(step.type()));
                }
            }
        }
    }

    /** Checks that the record is complete: a transaction is atomic, so it must finish what it started. */
    void endOfRecord() {
        if (!isBlind()) {
            try {
                new RecordEnd(state, notes, feel, findings, last).check();
                legalTime.endOfRecord(last);
            } catch (RuntimeException | StackOverflowError e) {
                failed(last.orElseThrow(), e);
            }
        }
        last.filter(step -> findings.isDeviation(step.leaf()))
                .ifPresent(step -> step.actor().ifPresent(who -> state.deviators.put(step.leaf(), who.key())));
        notes = new RecordNotes();
        last = Optional.empty();
    }

    private Optional<Visit> begin(Step step) {
        if (state.ended) {
            findings.deviation(step, step.element(), "after-end", Map.of());
            return Optional.empty();
        }
        if (state.root().isEmpty()) {
            return beginCase(step);
        }
        Optional<Visit> caller = state.visit(step.scope()).filter(visit -> visit.node.is(Kind.CALL) && !visit.frame);
        if (caller.isPresent()) {
            beginCalled(step, caller.get());
            return Optional.empty();
        }
        Optional<Scope> scope = state.scope(step.scope()).or(() -> state.revive(step.scope(), step.element()));
        if (scope.isEmpty()) {
            findings.deviation(step, step.element(), "scope-closed", Map.of());
            return Optional.empty();
        }
        return begin(step, scope.get());
    }

    private Optional<Visit> beginCase(Step step) {
        if (step.model().isEmpty()) {
            findings.deviation(step, step.element(), "model-unknown", Map.of());
            blindFrom(step.leaf());
            return Optional.empty();
        }
        ModelRef ref = step.model().get();
        Optional<ProcessModel> model = library.process(ref);
        if (model.isEmpty()) {
            findings.unjudged(step, ref.key(), "model-missing", Set.of(ref.hash()));
            blindFrom(step.leaf());
            return Optional.empty();
        }
        if (deployed.isSuperseded(ref, step)) {
            findings.deviation(
                    step,
                    ref.key(),
                    "model-superseded",
                    Map.of("process", ref.key(), "version", String.valueOf(ref.version())));
        }
        state.applicant =
                model.get().exOfficio() ? "" : step.actor().map(Step.Who::key).orElse("");
        Scope scope = state.start(model.get(), ref, "", Optional.empty(), step.begun());
        if (step.element().equals(ref.key())) {
            return Optional.empty();
        }
        findings.deviation(step, step.element(), "case-not-begun", Map.of("process", ref.key()));
        return begin(step, scope);
    }

    private void requireBound(Step step, Visit caller, ModelRef called) {
        Node.Binding binding = caller.node.binding();
        Optional<Boolean> bound = deployed.calls(binding, caller.scope.ref, called, step);
        if (bound.isEmpty()) {
            findings.unjudged(step, caller.node.id(), "binding", Set.of(binding.toString()));
        } else if (!bound.get()) {
            findings.deviation(
                    step,
                    caller.node.id(),
                    "other-process",
                    Map.of("told", called.key() + " " + called.version(), "expected", caller.node.called()));
        }
    }

    private void beginCalled(Step step, Visit caller) {
        String expected = caller.node.called();
        boolean dynamic = expected.contains("{");
        if (!dynamic && !expected.equals(step.element()) || caller.inside.isPresent() || caller.answered) {
            findings.deviation(
                    step, caller.node.id(), "other-process", Map.of("told", step.element(), "expected", expected));
        }
        if (dynamic) {
            findings.unjudged(step, caller.node.id(), "called", Set.of());
        }
        step.model().ifPresent(called -> requireBound(step, caller, called));
        Optional<ProcessModel> model = step.model().flatMap(library::process);
        if (model.isEmpty()) {
            findings.unjudged(step, caller.node.id(), "model-missing", Set.of());
            blindFrom(step.leaf());
            return;
        }
        state.start(model.get(), step.model().get(), step.visit(), Optional.of(caller), step.begun());
    }

    private Optional<Visit> begin(Step step, Scope scope) {
        boolean frame = step.isFrame();
        String id = step.node();
        Optional<Node> node = scope.model.node(id).filter(found -> belongs(found, scope, frame));
        if (node.isEmpty()) {
            findings.deviation(step, step.element(), "element-unknown", Map.of());
            return Optional.empty();
        }
        underItsModel(step, scope);
        if (node.get().is(Kind.OTHER)) {
            findings.unjudged(step, id, "element-kind", Set.of());
        }
        if (node.get().compensates() && node.get().holdsOthers() && scope.frame) {
            // the engine does not distinguish the events of multiple such instances
            findings.unjudged(step, id, "element-kind", Set.of());
            blindFrom(step.leaf());
            return Optional.empty();
        }
        Causes.Cause cause = new Causes(state, notes, clocks, instances(), findings).of(step, scope, node.get());
        String tag = step.visit().isEmpty() ? "passed " + step.leaf() + " " + step.number() : step.visit();
        Visit visit = new Visit(tag, node.get(), scope, frame, cause.via(), cause.since());
        visit.hollow = cause.around();
        if (scope.model.interrupts(node.get())) {
            notes.groundBeside(visit);
        }
        return Optional.of(visit);
    }

    /**
     * Returns whether a node belongs to a scope. An instance and its compensation handler belong to their
     * multi-instance body; the body and all other nodes belong to their parent in the model.
     */
    private static boolean belongs(Node node, Scope scope, boolean frame) {
        return scope.frame
                ? !frame && scope.node.id().equals(node.compensates() ? node.attachedTo() : node.id())
                : frame == node.repetition().isPresent() && node.parent().equals(scope.node.id());
    }

    private Instances instances() {
        return new Instances(notes, feel, findings);
    }

    private void underItsModel(Step step, Scope scope) {
        if (step.model().isPresent() && !step.model().get().equals(scope.ref)) {
            findings.deviation(
                    step,
                    step.element(),
                    "other-model",
                    Map.of("told", step.model().get().hash(), "expected", scope.ref.hash()));
        }
    }

    private void completed(Step step) {
        Optional<Scope> process = state.process(step);
        if (process.isPresent()) {
            endProcess(step, process.get());
            return;
        }
        if (state.ended) {
            findings.deviation(step, step.element(), "after-end", Map.of());
            return;
        }
        Optional<Visit> open =
                state.visit(step.visit()).filter(visit -> visit.node.id().equals(step.node()));
        if (open.isEmpty()) {
            findings.deviation(step, step.element(), "not-begun", Map.of());
            begin(step).ifPresent(visit -> {
                state.open(visit);
                end(step, visit);
            });
            return;
        }
        underItsModel(step, open.get().scope);
        end(step, open.get());
    }

    private void endProcess(Step step, Scope scope) {
        if (!scope.isEmpty()) {
            findings.deviation(step, scope.node.id(), "unfinished", Map.of("open", scope.openElements()));
        }
        state.close(scope);
        scope.visit.ifPresentOrElse(
                caller -> {
                    caller.answered = true;
                    caller.inside = Optional.empty();
                },
                () -> state.end(step));
    }

    private void end(Step step, Visit visit) {
        new Endings(state, notes, clocks, duties, instances(), findings).end(step, visit);
        state.end(visit);
        new Departures(state, notes, feel, findings).left(step, visit);
    }

    private void variables(Step step) {
        Optional<Scope> scope = state.scope(step.visit());
        step.facts().forEach((name, value) -> {
            scope.ifPresent(found -> found.facts.put(name, value));
            notes.told.computeIfAbsent(name, n -> new ArrayList<>()).add(value);
        });
        scope.filter(found -> found.frame && step.facts().containsKey(Instances.COUNT))
                .ifPresent(frame ->
                        instances().count(frame, frame.node.repetition().orElseThrow()));
    }

    private Optional<Scope> scopeOf(Step step) {
        return notes.ruled.stream()
                .filter(visit -> visit.node.id().equals(step.element()))
                .reduce((first, last) -> last)
                .map(visit -> visit.scope)
                .or(() -> state.scopes().stream()
                        .filter(scope -> !scope.open(step.element()).isEmpty())
                        .findFirst())
                .or(state::root);
    }
}

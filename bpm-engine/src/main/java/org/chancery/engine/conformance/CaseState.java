package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The execution state of a case, derived from its records. */
final class CaseState {

    private final Map<String, Scope> scopes = new HashMap<>();
    private final Map<String, Visit> visits = new HashMap<>();
    /** Ended subprocesses that contain activities that can still be compensated. */
    private final List<Scope> retired = new ArrayList<>();

    private Optional<Scope> root = Optional.empty();
    /** The applicant's key; empty if there is none. */
    String applicant = "";

    boolean ended;
    Optional<Instant> endedAt = Optional.empty();
    /** The start of the retention period. The node that records the end can shift it by at most a minute. */
    Optional<Instant> keptFrom = Optional.empty();

    /** The time until which a recorded deadline counts as a running clock. */
    Optional<Instant> dueUntil = Optional.empty();

    /** The actor key of each deviating entry. */
    final Map<Long, String> deviators = new HashMap<>();

    Optional<Scope> root() {
        return root;
    }

    Optional<Scope> scope(String tag) {
        return Optional.ofNullable(scopes.get(tag));
    }

    /** Returns the process that this step ends, if any. */
    Optional<Scope> process(Step step) {
        return scope(step.visit())
                .filter(scope ->
                        scope.node.is(Node.Kind.PROCESS) && scope.node.id().equals(step.element()));
    }

    /** Marks the case as ended. */
    void end(Step step) {
        ended = true;
        endedAt = Optional.of(step.at());
        keptFrom = Optional.of(step.since());
    }

    Optional<Visit> visit(String tag) {
        return Optional.ofNullable(visits.get(tag));
    }

    List<Scope> scopes() {
        return List.copyOf(scopes.values());
    }

    /** Returns whether an open activity instance allows compensation handlers to start. */
    boolean compensates() {
        return visits.values().stream().anyMatch(open -> open.node.compensatesOthers());
    }

    Scope start(ProcessModel model, ModelRef ref, String tag, Optional<Visit> caller, Instant at) {
        Scope scope = new Scope(tag, caller, model.process(), false, model, ref, at);
        scopes.put(tag, scope);
        caller.ifPresentOrElse(visit -> visit.inside = Optional.of(scope), () -> root = Optional.of(scope));
        return scope;
    }

    void open(Visit visit) {
        visit.scope.visits.add(visit);
        visit.scope.visit.ifPresent(around -> around.hollow = false);
        visits.put(visit.tag, visit);
        if (visit.frame || visit.node.holdsOthers()) {
            Scope inside = new Scope(
                    visit.tag,
                    Optional.of(visit),
                    visit.node,
                    visit.frame,
                    visit.scope.model,
                    visit.scope.ref,
                    visit.since);
            inside.begun = visit.hollow && !visit.frame; // started manually, not by its own start event
            visit.inside = Optional.of(inside);
            scopes.put(visit.tag, inside);
        }
    }

    /** Moves an activity instance into a scope, even if its previous scope has been closed. */
    void move(Visit visit, Scope scope) {
        visit.scope.visits.remove(visit);
        visit.scope = scope;
        scope.begun = true;
        scope.visits.add(visit);
        scope.visit.ifPresent(around -> around.hollow = false);
        visits.put(visit.tag, visit);
        visit.inside.ifPresent(inside -> scopes.put(inside.tag, inside));
    }

    /** Ends an activity instance. Work completed inside it can still be compensated. */
    void end(Visit visit) {
        visit.inside.filter(inside -> !inside.done.isEmpty()).ifPresent(inside -> {
            inside.told = true;
            retired.add(inside);
        });
        close(visit);
    }

    /** Finds the ended subprocess that is now compensating itself and registers it under this tag too. */
    Optional<Scope> reviveWhole(String tag, String element) {
        Optional<Scope> found = retired.stream()
                .filter(scope -> scope.node.id().equals(element)
                        && scope.model
                                .compensating(scope.node)
                                .filter(event -> scope.done.containsKey(event.id()))
                                .isPresent())
                .findFirst();
        found.ifPresent(scope -> scopes.put(tag, scope));
        return found;
    }

    /** Finds the ended subprocess that this handler compensates and registers it under this tag too. */
    Optional<Scope> revive(String tag, String handler) {
        Optional<Scope> found = retired.stream()
                .filter(scope -> scope.model
                        .node(handler)
                        .filter(node -> node.compensates() && scope.done.containsKey(node.attachedTo()))
                        .isPresent())
                .findFirst();
        found.ifPresent(scope -> scopes.put(tag, scope));
        return found;
    }

    /**
     * Returns the uncompensated activities of ended subprocesses and multi-instance bodies in this scope.
     *
     * @param only the element being compensated; empty for all
     */
    List<String> uncompensated(Scope scope, String only) {
        return retired.stream()
                .filter(ended -> ended.isWithin(scope))
                .filter(ended -> !ended.isInCareOfItself(scope) && !isInsideOpen(ended, scope))
                .filter(ended -> only.isEmpty() || ended.isWithin(only, scope))
                .flatMap(ended -> ended.done.keySet().stream())
                .toList();
    }

    /** Returns whether an enclosing activity is still open, in which case its finished parts are not compensated. */
    private boolean isInsideOpen(Scope ended, Scope ancestor) {
        Optional<Scope> at = ended.outer();
        while (at.isPresent() && at.get() != ancestor) {
            if (at.get().visit.filter(visit -> visits.get(visit.tag) == visit).isPresent()) {
                return true;
            }
            at = at.get().outer();
        }
        return false;
    }

    void close(Visit visit) {
        visit.inside.ifPresent(this::close);
        visit.scope.visits.remove(visit);
        visits.remove(visit.tag, visit);
    }

    void close(Scope scope) {
        List.copyOf(scope.visits).forEach(this::close);
        scopes.remove(scope.tag, scope);
    }
}

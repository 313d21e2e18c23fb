package org.chancery.engine.conformance;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.conformance.Node.Kind;

/**
 * Checks modifications and migrations by administrators and process operators. Each is one deviation, which must be
 * recorded like any other. Its effects in the same record are checked against its instructions, and normal checking
 * then resumes.
 */
final class Interventions {

    /** Operator actions that move no token, and those that give the reason for a modification or migration. */
    static final Set<String> ORDERS = Set.of(
            "retried",
            "edited",
            "case-suspended",
            "case-resumed",
            "course-changed",
            "restarted",
            "version-changed",
            "batch-item-failed");

    private static final Set<String> ENACTED = Set.of("version-changed", "batch-item-failed");
    private static final Set<String> ROLES = Set.of("ADMINISTRATOR", "PROCESS_OPERATOR");

    private final CaseState state;
    private final RecordNotes notes;
    private final Library library;
    private final Findings findings;

    Interventions(CaseState state, RecordNotes notes, Library library, Findings findings) {
        this.state = state;
        this.notes = notes;
        this.library = library;
        this.findings = findings;
    }

    /** @return whether the case can still be checked */
    boolean judge(Step step) {
        if (step.type().equals("moved")) {
            moved(step);
            return true;
        }
        Optional<Scope> process = state.scope(step.visit()).filter(scope -> scope.node.is(Kind.PROCESS));
        if (process.isEmpty()) {
            findings.deviation(step, step.element(), state.ended ? "after-end" : "scope-closed", Map.of());
            return true;
        }
        requireRole(step, notes, findings);
        return step.type().equals("modified") ? modified(step, process.get()) : migrated(step, process.get());
    }

    /** An analyst may migrate if the record identifies the release and its two users. It is still a deviation. */
    static void requireRole(Step step, RecordNotes notes, Findings findings) {
        boolean enacted = ENACTED.contains(step.type()) && namesTwoPersons(step);
        notes.enacted |= enacted;
        boolean analyst = step.text("role").equals("ANALYST")
                && (enacted || notes.enacted && step.type().equals("migrated"));
        if (step.actor().isEmpty() || !ROLES.contains(step.text("role")) && !analyst) {
            findings.deviation(step, step.element(), "no-administrator", Map.of());
        }
    }

    private static boolean namesTwoPersons(Step step) {
        String proposer = step.text("proposer");
        String approver = step.text("approver");
        return !step.text("enactment").isEmpty()
                && !proposer.isEmpty()
                && !proposer.equals(approver)
                && step.actor().filter(who -> who.key().equals(approver)).isPresent();
    }

    private boolean modified(Step step, Scope process) {
        Modification modification = new Modification(step, process);
        findings.deviation(
                step,
                step.element(),
                "modified",
                Map.of("cancelled", show(modification.cancelled()), "begun", show(modification.begun())));
        modification.cancelWaiting(state);
        note(modification);
        return true;
    }

    private void note(Intervention intervention) {
        notes.interventions.add(intervention);
        notes.grounds.add(intervention::stops);
    }

    private boolean migrated(Step step, Scope process) {
        ModelRef before = process.ref;
        ModelRef to = step.model().orElse(new ModelRef(step.element(), -1, ""));
        Map<String, Object> from = step.object("from");
        if (!before.hash().equals(from.get("model"))) {
            findings.deviation(
                    step,
                    step.element(),
                    "other-model",
                    Map.of("told", Values.show(from.get("model")), "expected", before.hash()));
        }
        Optional<ProcessModel> target = library.process(to);
        Optional<Migration> migration = target.map(model -> {
            Map<String, String> elements = elements(step, process.model, model);
            return new Migration(step, process, model, to, elements);
        });
        findings.deviation(
                step,
                step.element(),
                "migrated",
                Map.of(
                        "from",
                        before.key() + " " + before.version(),
                        "to",
                        to.key() + " " + to.version(),
                        "moved",
                        show(migration.map(one -> one.moved).orElse(List.of())),
                        "became",
                        show(migration.map(one -> one.became).orElse(List.of()))));
        migration.ifPresentOrElse(
                this::note, () -> findings.unjudged(step, to.key(), "model-missing", Set.of(to.hash())));
        return migration.isPresent();
    }

    /** Returns the element mappings whose source and target both exist and are of compatible kinds. */
    private Map<String, String> elements(Step step, ProcessModel model, ProcessModel target) {
        Map<String, String> elements = new HashMap<>();
        step.object("elements").forEach((told, other) -> {
            String from = Step.unframed(told);
            String to = Step.unframed(String.valueOf(other));
            Optional<Node> here = model.node(from);
            Optional<Node> there = target.node(to);
            if (here.isPresent()
                    && there.filter(node -> Migration.isAlike(here.get(), node)).isPresent()) {
                elements.put(from, to);
            } else {
                otherwise(step, from, to);
            }
        });
        return elements;
    }

    private void otherwise(Step step, String from, String to) {
        findings.deviation(step, step.element(), "moved-otherwise", Map.of("from", from, "to", to));
    }

    /** Checks and applies the move of one activity instance. */
    private void moved(Step step) {
        Optional<Visit> visit = state.visit(step.visit()).or(() -> Optional.ofNullable(notes.gone.get(step.visit())));
        Optional<Scope> scope = state.scope(step.scope())
                .filter(found ->
                        visit.filter(moving -> isPlaceOf(moving.node, found)).isPresent());
        boolean ordered = notes.interventions.stream().anyMatch(Migration.class::isInstance)
                && visit.filter(found -> found.node.id().equals(step.node())).isPresent()
                && scope.isPresent();
        if (ordered) {
            state.move(visit.get(), scope.get());
        } else {
            otherwise(step, visit.map(found -> found.node.id()).orElse("-"), step.node());
        }
    }

    private static boolean isPlaceOf(Node node, Scope scope) {
        return scope.node.id().equals(scope.frame ? node.id() : node.parent());
    }

    private static String show(Collection<String> elements) {
        return elements.isEmpty() ? "-" : String.join(", ", elements);
    }
}

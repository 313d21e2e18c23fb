package org.chancery.engine.conformance;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Checks modifications and migrations by administrators and process operators. Unless it is an approved migration, each
 * is one deviation, which must be recorded like any other. Its effects in the same record are checked against its
 * instructions, and normal checking then resumes.
 */
final class InterventionChecker {

    /** Operator actions that move no token, and those that give the reason for a modification or migration. */
    static final Set<String> ADMIN_TRANSITIONS = Set.of(
            "retried",
            "edited",
            "case-suspended",
            "case-resumed",
            "course-changed",
            "restarted",
            "version-changed",
            "batch-item-failed");

    private static final Set<String> RELEASE_TRANSITIONS = Set.of("version-changed", "batch-item-failed");
    private static final Set<String> ROLES = Set.of("ADMINISTRATOR", "PROCESS_OPERATOR");

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final VerifiedModelCache models;
    private final DeploymentTracker deployments;
    private final FindingCollector findings;

    InterventionChecker(
            ReplayedCaseState state,
            RecordCheckState recordState,
            VerifiedModelCache models,
            DeploymentTracker deployments,
            FindingCollector findings) {
        this.deployments = deployments;
        this.state = state;
        this.recordState = recordState;
        this.models = models;
        this.findings = findings;
    }

    /** Returns whether a deviation says only that the case was moved or migrated. */
    static boolean isIntervention(CheckerFinding deviation) {
        return deviation.code().equals("modified") || deviation.code().equals("migrated");
    }

    /** @return whether the case can still be checked */
    boolean check(RecordStep step) {
        if (step.type().equals("moved")) {
            checkMove(step);
            return true;
        }
        Optional<ReplayScope> process = state.scope(step.instance()).filter(scope -> scope.node.is(Kind.PROCESS));
        if (process.isEmpty()) {
            findings.addDeviation(step, step.element(), state.ended ? "after-end" : "scope-closed", Map.of());
            return true;
        }
        requireRole(step, recordState, findings);
        return step.type().equals("modified")
                ? checkModification(step, process.get())
                : checkMigration(step, process.get());
    }

    /** An analyst may migrate if the record identifies the release and its two users. */
    static void requireRole(RecordStep step, RecordCheckState recordState, FindingCollector findings) {
        boolean released = RELEASE_TRANSITIONS.contains(step.type()) && hasReleaseApproval(step);
        recordState.releaseApproved |= released;
        boolean analyst = step.text("role").equals("ANALYST")
                && (released || recordState.releaseApproved && step.type().equals("migrated"));
        if (step.actor().isEmpty() || !ROLES.contains(step.text("role")) && !analyst) {
            findings.addDeviation(step, step.element(), "no-administrator", Map.of());
        }
    }

    private static boolean hasReleaseApproval(RecordStep step) {
        String proposer = step.text("proposer");
        String approver = step.text("approver");
        return !step.text("release").isEmpty()
                && !proposer.isEmpty()
                && !proposer.equals(approver)
                && step.actor().filter(actor -> actor.key().equals(approver)).isPresent();
    }

    private boolean checkModification(RecordStep step, ReplayScope process) {
        ReplayedModification modification = new ReplayedModification(step, process);
        findings.addDeviation(
                step,
                step.element(),
                "modified",
                Map.of("cancelled", format(modification.cancelled()), "begun", format(modification.startedElements())));
        modification.cancelWaiting(state);
        state.changed = true;
        register(modification);
        return true;
    }

    private void register(ManualIntervention intervention) {
        recordState.interventions.add(intervention);
        recordState.repaired = true;
        recordState.cancellationCauses.add(intervention::cancels);
    }

    private boolean checkMigration(RecordStep step, ReplayScope process) {
        ModelRef before = process.ref;
        ModelRef to = step.model().orElse(new ModelRef(step.element(), -1, ""));
        Map<String, Object> from = step.object("from");
        if (!before.hash().equals(from.get("model"))) {
            findings.addDeviation(
                    step,
                    step.element(),
                    "other-model",
                    Map.of("told", RecordedValues.format(from.get("model")), "expected", before.hash()));
        }
        Optional<ProcessModel> target = models.process(to);
        Optional<MigrationApprovalChecker> claim = target.filter(_ -> recordState.claimsApprovedMigration)
                .map(model -> new MigrationApprovalChecker(step, process, model, to, deployments));
        boolean released = claim.filter(MigrationApprovalChecker::isReleased).isPresent();
        boolean equivalent = !released
                && !state.changed
                && claim.filter(MigrationApprovalChecker::skipsNothing).isPresent();
        Optional<ReplayedMigration> migration = target.map(model -> {
            Map<String, String> elements = validMappings(step, process.model, model);
            return new ReplayedMigration(step, process, state.compensableScopes(process), model, to, elements);
        });
        boolean approved = (released || equivalent) && migration.orElseThrow().keepsOpenSteps();
        state.changed |= released || !approved;
        if (approved) {
            register(migration.orElseThrow());
            return true;
        }
        findings.addDeviation(
                step,
                step.element(),
                "migrated",
                Map.of(
                        "from",
                        before.key() + " " + before.version(),
                        "to",
                        to.key() + " " + to.version(),
                        "moved",
                        format(migration.map(applied -> applied.sources).orElse(List.of())),
                        "became",
                        format(migration.map(applied -> applied.targets).orElse(List.of()))));
        migration.ifPresentOrElse(
                this::register, () -> findings.addUnchecked(step, to.key(), "model-missing", Set.of(to.hash())));
        return migration.isPresent();
    }

    /** Returns the element mappings whose source and target both exist and are of compatible kinds. */
    private Map<String, String> validMappings(RecordStep step, ProcessModel model, ProcessModel target) {
        Map<String, String> elements = new HashMap<>();
        step.object("elements").forEach((sourceId, other) -> {
            String from = RecordStep.stripBodySuffix(sourceId);
            String to = RecordStep.stripBodySuffix(String.valueOf(other));
            Optional<ProcessNode> sourceNode = model.node(from);
            Optional<ProcessNode> targetNode = target.node(to);
            if (sourceNode.isPresent()
                    && targetNode
                            .filter(node -> ReplayedMigration.isCompatible(sourceNode.get(), node))
                            .isPresent()) {
                elements.put(from, to);
            } else {
                reportInvalidMove(step, from, to);
            }
        });
        return elements;
    }

    private void reportInvalidMove(RecordStep step, String from, String to) {
        findings.addDeviation(step, step.element(), "moved-otherwise", Map.of("from", from, "to", to));
    }

    /** Checks and applies the move of one activity instance. */
    private void checkMove(RecordStep step) {
        Optional<ReplayedActivity> activity =
                state.activity(step.instance()).or(() -> Optional.ofNullable(recordState.removed.get(step.instance())));
        Optional<ReplayScope> scope = state.scope(step.scope())
                .filter(found ->
                        activity.filter(moving -> belongsTo(moving.node, found)).isPresent());
        boolean allowed = recordState.interventions.stream().anyMatch(ReplayedMigration.class::isInstance)
                && activity.filter(found -> found.node.id().equals(step.node())).isPresent()
                && scope.isPresent();
        if (allowed) {
            state.move(activity.get(), scope.get());
        } else {
            reportInvalidMove(step, activity.map(found -> found.node.id()).orElse("-"), step.node());
        }
    }

    private static boolean belongsTo(ProcessNode node, ReplayScope scope) {
        return scope.node.id().equals(scope.multiInstanceBody ? node.id() : node.parent());
    }

    private static String format(Collection<String> elements) {
        return elements.isEmpty() ? "-" : String.join(", ", elements);
    }
}

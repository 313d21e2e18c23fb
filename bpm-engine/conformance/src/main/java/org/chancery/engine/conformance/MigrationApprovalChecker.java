package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.conformance.ProcessNode.Kind;

/**
 * Checks a record's claim that a migration is approved (ADR 0068). Must run before the migration is applied. The
 * engine has its own, slightly stricter, implementation of these rules.
 *
 * @param step the {@code migrated} event
 * @param process the process that it migrates
 */
record MigrationApprovalChecker(
        RecordStep step, ReplayScope process, ProcessModel target, ModelRef to, DeploymentTracker deployments) {

    /** Returns whether the log has published a release's approval of these versions and this mapping. */
    boolean isReleased() {
        return isNewerVersion()
                && deployments
                        .findApprovedMapping(process.ref, to, step)
                        .filter(this::followsMapping)
                        .isPresent();
    }

    /**
     * Returns whether the case gains nothing by the migration: it could have come this far on the current version, and
     * that version has every step of the old one.
     */
    boolean skipsNothing() {
        return isNewerVersion()
                && !deployments.isSuperseded(to, step)
                && followsMapping(Map.of())
                && process.completed.stream()
                        .allMatch(id -> describe(process.model.node(id)).equals(describe(target.node(id))))
                && process.model.nodes().values().stream()
                        .filter(node ->
                                node.isSubprocess() || node.is(Kind.USER, Kind.TASK, Kind.RULE, Kind.CALL, Kind.CATCH))
                        .allMatch(node -> target.node(node.id())
                                .filter(kept -> kept.is(node.kind()))
                                .isPresent());
    }

    private boolean isNewerVersion() {
        return to.key().equals(process.ref.key()) && to.version() > process.ref.version();
    }

    private boolean followsMapping(Map<String, String> renamed) {
        return step.object("elements").entrySet().stream().allMatch(pair -> {
            String from = RecordStep.stripBodySuffix(pair.getKey());
            return RecordStep.stripBodySuffix(String.valueOf(pair.getValue())).equals(renamed.getOrDefault(from, from));
        });
    }

    /** Returns a value that is equal for two elements that do the same and lead to the same elements. */
    private static Optional<List<Object>> describe(Optional<ProcessNode> element) {
        return element.map(node -> List.of(
                node.kind(),
                node.parent(),
                node.event().trigger(),
                node.event().condition(),
                node.multiInstance(),
                node.assignment(),
                node.decisionCall(),
                node.calledElement(),
                node.mappings().stream().map(VariableMapping::name).toList(),
                node.handlerCall(),
                node.outgoing().stream()
                        .map(flow -> List.of(
                                flow.target(), flow.condition(), flow.id().equals(node.defaultFlow())))
                        .collect(Collectors.toSet())));
    }
}

package org.chancery.engine.conformance;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Tracks the replay of one case and the entries that belong to it. */
final class CaseReplayTracker {

    private final String name;
    private final CaseReplayer replay;
    private final DeploymentTracker deployments;
    private final LedgerTimeTracker times;
    private final ModuleCheckerRunner modules;
    private Optional<ModelRef> model = Optional.empty();
    private long[] leaves = new long[4];
    private int entries;
    private long steps;

    CaseReplayTracker(
            String name,
            CaseReplayer replay,
            DeploymentTracker deployments,
            LedgerTimeTracker times,
            ModuleCheckerRunner modules) {
        this.modules = modules;
        this.name = name;
        this.replay = replay;
        this.deployments = deployments;
        this.times = times;
    }

    String name() {
        return name;
    }

    CaseReplayer replay() {
        return replay;
    }

    /** Starts an entry that belongs to this case. */
    void beginEntry(long leaf) {
        if (entries == leaves.length) {
            leaves = Arrays.copyOf(leaves, 2 * entries);
        }
        leaves[entries++] = leaf;
    }

    void apply(RecordStep recorded) {
        RecordStep step = times.correct(recorded);
        if (steps == 0) {
            model = step.model();
        }
        Optional<ModelRef> unknown = step.model().filter(model -> !deployments.isKnown(model, step));
        unknown.filter(model -> !replay.isUncheckable()).ifPresent(model -> reportUndeployed(step, model));
        steps++;
        replay.apply(step);
        if (ModuleCheckerRunner.IRREVERSIBLE_EVENTS.contains(step.type())
                && replay.findings().all().stream().anyMatch(found -> found.kind() == CheckerFinding.Kind.NOT_JUDGED)) {
            replay.findings().add(CheckerFinding.Kind.NOT_JUDGED, step, "earlier-unchecked", Map.of());
        }
    }

    /** Reports an undeployed model once; it is treated as known afterwards. */
    private void reportUndeployed(RecordStep step, ModelRef recorded) {
        replay.findings()
                .addDeviation(
                        step,
                        step.element(),
                        "model-not-deployed",
                        Map.of(
                                "process",
                                recorded.key(),
                                "version",
                                String.valueOf(recorded.version()),
                                "model",
                                recorded.hash()));
        deployments.assumeDeployed(recorded, step);
    }

    /** Finishes the entry and returns its findings. */
    List<CheckerFinding> endEntry() {
        modules.findings(name, lastLeaf()).forEach(replay.findings()::add);
        replay.endOfRecord();
        return replay.findings().drainNew();
    }

    /** Reports an entry that does not disclose what happened. */
    List<CheckerFinding> reportHidden(long leaf, String code) {
        replay.reportHidden(leaf, code);
        return replay.findings().drainNew();
    }

    /** Applies those steps of an entry that belong to this case. */
    void applyEntry(ParsedEntry recorded) {
        beginEntry(recorded.leaf());
        if (recorded.hiddenReason().isPresent()) {
            reportHidden(recorded.leaf(), recorded.hiddenReason().get());
            return;
        }
        recorded.steps().stream()
                .filter(step -> ParsedEntry.isCaseStep(step) && step.caseName().equals(name))
                .forEach(this::apply);
        endEntry();
    }

    boolean hasEnded() {
        return replay.state().ended;
    }

    Optional<ModelRef> model() {
        return model;
    }

    long lastLeaf() {
        return leaves[entries - 1];
    }

    /** Returns the case's result and the data needed to replay it, without its execution state. */
    StoredCaseSummary toSummary(byte[] digest) {
        return new StoredCaseSummary(
                model,
                Arrays.copyOf(leaves, entries),
                steps,
                replay.state().endedAt,
                replay.findings().all(),
                digest);
    }
}

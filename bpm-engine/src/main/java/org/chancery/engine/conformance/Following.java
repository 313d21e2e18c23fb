package org.chancery.engine.conformance;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks the replay of one case and the entries that belong to it. */
final class Following {

    private final String name;
    private final CaseReplay replay;
    private final Deployed deployed;
    private final LedgerTimes times;
    private Optional<ModelRef> model = Optional.empty();
    private long[] leaves = new long[4];
    private int entries;
    private long steps;

    Following(String name, CaseReplay replay, Deployed deployed, LedgerTimes times) {
        this.name = name;
        this.replay = replay;
        this.deployed = deployed;
        this.times = times;
    }

    String name() {
        return name;
    }

    CaseReplay replay() {
        return replay;
    }

    /** Starts an entry that belongs to this case. */
    void begin(long leaf) {
        if (entries == leaves.length) {
            leaves = Arrays.copyOf(leaves, 2 * entries);
        }
        leaves[entries++] = leaf;
    }

    void apply(Step told) {
        Step step = times.of(told);
        if (steps == 0) {
            model = step.model();
        }
        Optional<ModelRef> unknown = step.model().filter(model -> !deployed.isKnown(model, step));
        unknown.filter(model -> !replay.isBlind()).ifPresent(model -> undeployed(step, model));
        steps++;
        replay.apply(step);
    }

    /** Reports an undeployed model once; it is treated as known afterwards. */
    private void undeployed(Step step, ModelRef told) {
        replay.findings()
                .deviation(
                        step,
                        step.element(),
                        "model-not-deployed",
                        Map.of("process", told.key(), "version", String.valueOf(told.version()), "model", told.hash()));
        deployed.assume(told, step);
    }

    /** Finishes the entry and returns its findings. */
    List<Finding> end() {
        replay.endOfRecord();
        return replay.findings().fresh();
    }

    /** Reports an entry that does not disclose what happened. */
    List<Finding> unseen(long leaf, String code) {
        replay.unseen(leaf, code);
        return replay.findings().fresh();
    }

    /** Applies those steps of an entry that belong to this case. */
    void follow(Telling told) {
        begin(told.leaf());
        if (told.hidden().isPresent()) {
            unseen(told.leaf(), told.hidden().get());
            return;
        }
        told.steps().stream()
                .filter(step -> Telling.isOfCase(step) && step.caseName().equals(name))
                .forEach(this::apply);
        end();
    }

    boolean hasEnded() {
        return replay.state().ended;
    }

    Optional<ModelRef> model() {
        return model;
    }

    long last() {
        return leaves[entries - 1];
    }

    /** Returns the case's result and the data needed to replay it, without its execution state. */
    CaseMemo memo(byte[] seen) {
        return new CaseMemo(
                model,
                Arrays.copyOf(leaves, entries),
                steps,
                replay.state().endedAt,
                replay.findings().all(),
                seen);
    }
}

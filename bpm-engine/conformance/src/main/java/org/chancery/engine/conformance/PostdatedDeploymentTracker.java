package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects deployments whose timestamps are in the future according to later entries. Otherwise postdating could stop a
 * new version from ever counting as the latest. Entries after a step do not affect that step, so a later replay gives
 * the same result.
 */
final class PostdatedDeploymentTracker {

    /** @param entries the number of timestamped entries since the deployment */
    private record Pending(Instant at, int entries) {}

    /** @param from the first entry at which the correction is known */
    private record Correction(long from, Instant at) {}

    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private final Map<Long, Correction> corrections = new LinkedHashMap<>();

    /** Registers a deployment entry and its claimed time. */
    void recordDeployment(long leaf, Instant at) {
        pending.putIfAbsent(leaf, new Pending(at, 0));
    }

    /**
     * Observes a timestamped entry and the resulting median, which applies once its whole window follows the
     * deployment.
     */
    void observeTime(long leaf, Instant median) {
        if (pending.isEmpty()) {
            return;
        }
        pending.replaceAll((deployment, known) -> new Pending(known.at(), known.entries() + 1));
        pending.entrySet().removeIf(entry -> {
            boolean settled = entry.getValue().entries() == LedgerTimeTracker.WINDOW_SIZE;
            if (settled && median.isBefore(entry.getValue().at())) {
                corrections.put(entry.getKey(), new Correction(leaf, median));
            }
            return settled;
        });
    }

    /** Returns the latest possible time of a deployment, as known at this step. */
    Instant effectiveTime(long deployment, Instant at, RecordStep step) {
        Correction known = corrections.get(deployment);
        return known != null && known.from() <= step.leaf() && known.at().isBefore(at) ? known.at() : at;
    }

    void write(CheckerStateWriter out) {
        out.writeLong(pending.size());
        pending.forEach(
                (leaf, known) -> out.writeLong(leaf).writeInstant(known.at()).writeLong(known.entries()));
        out.writeLong(corrections.size());
        corrections.forEach(
                (leaf, known) -> out.writeLong(leaf).writeLong(known.from()).writeInstant(known.at()));
    }

    void read(CheckerStateReader in) {
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            pending.put(in.readLong(), new Pending(in.readInstant(), (int) in.readLong()));
        }
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            corrections.put(in.readLong(), new Correction(in.readLong(), in.readInstant()));
        }
    }
}

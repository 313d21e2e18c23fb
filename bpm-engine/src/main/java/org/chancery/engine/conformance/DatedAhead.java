package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects deployments whose timestamps are in the future according to later entries. Otherwise postdating could stop a
 * new version from ever counting as the latest. Entries after a step do not affect that step, so a later replay gives
 * the same result.
 */
final class DatedAhead {

    /** @param entries the number of timestamped entries since the deployment */
    private record Young(Instant at, int entries) {}

    /** @param from the first entry at which the correction is known */
    private record Contradicted(long from, Instant at) {}

    private final Map<Long, Young> young = new LinkedHashMap<>();
    private final Map<Long, Contradicted> contradicted = new LinkedHashMap<>();

    /** Registers a deployment entry and its claimed time. */
    void deployed(long leaf, Instant at) {
        young.putIfAbsent(leaf, new Young(at, 0));
    }

    /**
     * Observes a timestamped entry and the resulting median, which applies once its whole window follows the
     * deployment.
     */
    void passes(long leaf, Instant median) {
        if (young.isEmpty()) {
            return;
        }
        young.replaceAll((deployment, known) -> new Young(known.at(), known.entries() + 1));
        young.entrySet().removeIf(one -> {
            boolean counts = one.getValue().entries() == LedgerTimes.LAST;
            if (counts && median.isBefore(one.getValue().at())) {
                contradicted.put(one.getKey(), new Contradicted(leaf, median));
            }
            return counts;
        });
    }

    /** Returns the latest possible time of a deployment, as known at this step. */
    Instant of(long deployment, Instant at, Step step) {
        Contradicted known = contradicted.get(deployment);
        return known != null && known.from() <= step.leaf() && known.at().isBefore(at) ? known.at() : at;
    }

    void write(PackedOut out) {
        out.number(young.size());
        young.forEach((leaf, known) -> out.number(leaf).instant(known.at()).number(known.entries()));
        out.number(contradicted.size());
        contradicted.forEach(
                (leaf, known) -> out.number(leaf).number(known.from()).instant(known.at()));
    }

    void read(PackedIn in) {
        for (int left = in.count(); left > 0; left--) {
            young.put(in.number(), new Young(in.instant(), (int) in.number()));
        }
        for (int left = in.count(); left > 0; left--) {
            contradicted.put(in.number(), new Contradicted(in.number(), in.instant()));
        }
    }
}

package org.chancery.engine.conformance;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the log's time as the median of its recent timestamps, which a few false ones cannot shift. An entry that
 * claims a much earlier time is treated as backdated and corrected. Corrections are stored so that a later replay gives
 * the same result.
 */
final class LedgerTimeTracker {

    /** The number of entries in the median. */
    static final int WINDOW_SIZE = 9;

    /** With fewer entries, a false timestamp cannot be identified. */
    private static final int MIN_SAMPLES = 3;

    private final Deque<Instant> window = new ArrayDeque<>();
    /** The corrected time of each backdated entry. */
    private final Map<Long, Instant> backdated = new LinkedHashMap<>();

    private Instant latest = Instant.EPOCH;

    /** Observes the next timestamped entry. */
    void observe(long leaf, Instant time) {
        lowerBound().filter(time::isBefore).ifPresent(bound -> backdated.put(leaf, bound));
        if (window.size() == WINDOW_SIZE) {
            window.removeFirst();
        }
        window.addLast(time);
        latest = time.isAfter(latest) ? time : latest;
    }

    /** Returns a safe lower bound for the current time. */
    private Optional<Instant> lowerBound() {
        if (window.size() < MIN_SAMPLES) {
            return Optional.empty();
        }
        try {
            return Optional.of(median().minus(RecordStep.MAX_TIME_SKEW));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the median of the recent timestamps. */
    Instant median() {
        List<Instant> sorted = new ArrayList<>(window);
        Collections.sort(sorted);
        return sorted.get((sorted.size() - 1) / 2);
    }

    /** Returns the step with its time corrected if its entry was backdated. */
    RecordStep correct(RecordStep step) {
        return Optional.ofNullable(backdated.get(step.leaf()))
                .map(step::notBefore)
                .orElse(step);
    }

    /** Returns the latest timestamp of any entry. */
    Instant latest() {
        return latest;
    }

    void write(CheckerStateWriter out) {
        out.writeInstant(latest).writeLong(window.size());
        window.forEach(out::writeInstant);
        out.writeLong(backdated.size());
        backdated.forEach((leaf, bound) -> out.writeLong(leaf).writeInstant(bound));
    }

    void read(CheckerStateReader in) {
        latest = in.readInstant();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            window.addLast(in.readInstant());
        }
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            backdated.put(in.readLong(), in.readInstant());
        }
    }
}

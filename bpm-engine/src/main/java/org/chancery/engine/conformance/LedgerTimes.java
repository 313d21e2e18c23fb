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
final class LedgerTimes {

    /** The number of entries in the median. */
    static final int LAST = 9;

    /** With fewer entries, a false timestamp cannot be identified. */
    private static final int FEWEST = 3;

    private final Deque<Instant> last = new ArrayDeque<>();
    /** The corrected time of each backdated entry. */
    private final Map<Long, Instant> antedated = new LinkedHashMap<>();

    private Instant newest = Instant.EPOCH;

    /** Observes the next timestamped entry. */
    void told(long leaf, Instant time) {
        known().filter(time::isBefore).ifPresent(known -> antedated.put(leaf, known));
        if (last.size() == LAST) {
            last.removeFirst();
        }
        last.addLast(time);
        newest = time.isAfter(newest) ? time : newest;
    }

    /** Returns a safe lower bound for the current time. */
    private Optional<Instant> known() {
        if (last.size() < FEWEST) {
            return Optional.empty();
        }
        try {
            return Optional.of(median().minus(Step.LONGEST));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the median of the recent timestamps. */
    Instant median() {
        List<Instant> sorted = new ArrayList<>(last);
        Collections.sort(sorted);
        return sorted.get((sorted.size() - 1) / 2);
    }

    /** Returns the step with its time corrected if its entry was backdated. */
    Step of(Step step) {
        return Optional.ofNullable(antedated.get(step.leaf()))
                .map(step::notBefore)
                .orElse(step);
    }

    /** Returns the latest timestamp of any entry. */
    Instant newest() {
        return newest;
    }

    void write(PackedOut out) {
        out.instant(newest).number(last.size());
        last.forEach(out::instant);
        out.number(antedated.size());
        antedated.forEach((leaf, known) -> out.number(leaf).instant(known));
    }

    void read(PackedIn in) {
        newest = in.instant();
        for (int left = in.count(); left > 0; left--) {
            last.addLast(in.instant());
        }
        for (int left = in.count(); left > 0; left--) {
            antedated.put(in.number(), in.instant());
        }
    }
}

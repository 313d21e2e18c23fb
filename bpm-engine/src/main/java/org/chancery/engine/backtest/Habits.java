package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Step behaviour observed in the backtest's cases, used for cases that never executed the step. */
final class Habits {

    private static final int MOST_DURATIONS = 1_001;

    private final Map<List<String>, List<Duration>> durations = new HashMap<>();
    private final Map<String, Set<String>> sets = new HashMap<>();
    /** Handlers that were observed to set a status or start a clock. */
    private final Set<String> deciding = new HashSet<>();

    /** @param own the case's version */
    void learn(Past past, Plan own) {
        past.visits.forEach((element, visits) -> own.detail(element)
                .ifPresent(detail ->
                        visits.stream().filter(Past.Visit::completed).forEach(visit -> learn(element, detail, visit))));
    }

    private void learn(String element, Detail detail, Past.Visit visit) {
        List<Duration> seen = durations.computeIfAbsent(List.of(element, detail.question()), key -> new ArrayList<>());
        if (seen.size() < MOST_DURATIONS) {
            seen.add(visit.took(Instant.EPOCH));
        }
        if (!detail.work().isEmpty()) {
            Set<String> names = sets.computeIfAbsent(detail.work(), work -> new HashSet<>());
            for (Effect effect : visit.effects) {
                if (effect instanceof Effect.Assigned variable) {
                    names.add(variable.name());
                } else {
                    deciding.add(detail.work());
                }
            }
        }
    }

    Optional<Duration> typical(String element, Detail detail) {
        return median(durations.getOrDefault(List.of(element, detail.question()), List.of()));
    }

    /** Returns the variables that a handler sets; empty if it was never observed or has other effects. */
    Optional<Set<String>> onlySets(String work) {
        return Optional.ofNullable(sets.get(work)).filter(names -> !deciding.contains(work));
    }

    static Optional<Duration> median(List<Duration> all) {
        List<Duration> sorted = all.stream().sorted().toList();
        int size = sorted.size();
        return size == 0
                ? Optional.empty()
                : Optional.of(
                        sorted.get((size - 1) / 2).plus(sorted.get(size / 2)).dividedBy(2));
    }
}

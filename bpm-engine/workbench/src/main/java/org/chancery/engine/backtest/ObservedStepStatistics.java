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
import org.chancery.engine.reevaluation.StepEffect;

/** Step behaviour observed in the backtest's cases, used for cases that never executed the step. */
final class ObservedStepStatistics {

    private static final int MAX_SAMPLES = 1_001;

    private final Map<List<String>, List<Duration>> durations = new HashMap<>();
    private final Map<String, Set<String>> variablesByHandler = new HashMap<>();
    /** Handlers that were observed to set a status or start a clock. */
    private final Set<String> decidingHandlers = new HashSet<>();

    /** @param originalModel the case's version */
    void observe(RecordedCase recordedCase, BacktestPlan originalModel) {
        recordedCase.activities.forEach((element, activities) -> originalModel
                .detail(element)
                .ifPresent(detail -> activities.stream()
                        .filter(RecordedCase.Activity::isCompleted)
                        .forEach(activity -> observe(element, detail, activity))));
    }

    private void observe(String element, ElementDetails detail, RecordedCase.Activity activity) {
        List<Duration> samples =
                durations.computeIfAbsent(List.of(element, detail.signature()), key -> new ArrayList<>());
        if (samples.size() < MAX_SAMPLES) {
            samples.add(activity.duration(Instant.EPOCH));
        }
        if (!detail.handler().isEmpty()) {
            Set<String> names = variablesByHandler.computeIfAbsent(detail.handler(), handler -> new HashSet<>());
            for (StepEffect effect : activity.effects) {
                if (effect instanceof StepEffect.Assigned variable) {
                    names.add(variable.name());
                } else {
                    decidingHandlers.add(detail.handler());
                }
            }
        }
    }

    Optional<Duration> medianDuration(String element, ElementDetails detail) {
        return median(durations.getOrDefault(List.of(element, detail.signature()), List.of()));
    }

    /** Returns the variables that a handler sets; empty if it was never observed or has other effects. */
    Optional<Set<String>> variablesSetBy(String handler) {
        return Optional.ofNullable(variablesByHandler.get(handler))
                .filter(names -> !decidingHandlers.contains(handler));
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

package org.chancery.features.reports.engine.processmining;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.ProcessMiningService.Analysis;
import org.chancery.features.reports.api.ProcessMiningService.Variant;
import org.chancery.features.reports.api.ProcessMiningService.VariantStep;

/** Groups cases into process variants. */
final class VariantCollector {

    /** Equality ignores the order of steps and flows. The first case's order is used for display. */
    private record VariantKey(Map<String, VariantStep> steps, Set<String> flows, Status outcome) {}

    private final Map<VariantKey, DurationAccumulator> variants = new LinkedHashMap<>();

    void add(CaseHistory history) {
        Map<String, VariantStep> steps = new LinkedHashMap<>();
        history.activityRuns()
                .forEach(activity -> steps.merge(
                        activity.step().element(),
                        new VariantStep(activity.step(), activity.iteration(), !activity.completed()),
                        (before, now) -> new VariantStep(
                                now.step(),
                                Math.max(before.times(), now.times()),
                                before.interrupted() || now.interrupted())));
        VariantKey key = new VariantKey(steps, history.flows(), history.outcome());
        if (variants.size() < Analysis.MAX_VARIANTS || variants.containsKey(key)) {
            variants.computeIfAbsent(key, first -> new DurationAccumulator()).add(history.duration());
        }
    }

    List<Variant> mostFrequentFirst() {
        return variants.entrySet().stream()
                .map(found -> new Variant(
                        List.copyOf(found.getKey().steps().values()),
                        found.getKey().flows(),
                        found.getKey().outcome(),
                        found.getValue().durations()))
                .sorted(Comparator.comparingLong(Variant::cases).reversed())
                .toList();
    }
}

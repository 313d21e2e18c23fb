package org.chancery.engine.insight;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Insights.Analysis;
import org.chancery.engine.Insights.Passage;
import org.chancery.engine.Insights.Variant;

/** Groups cases into process variants. */
final class Variants {

    /** Equality ignores the order of steps and flows. The first case's order is used for display. */
    private record Way(Map<String, Passage> steps, Set<String> flows, Status outcome) {}

    private final Map<Way, Times> ways = new LinkedHashMap<>();

    void add(CaseHistory history) {
        Map<String, Passage> steps = new LinkedHashMap<>();
        history.visits()
                .forEach(visit -> steps.merge(
                        visit.step().element(),
                        new Passage(visit.step(), visit.round(), !visit.completed()),
                        (before, now) -> new Passage(
                                now.step(),
                                Math.max(before.times(), now.times()),
                                before.cutShort() || now.cutShort())));
        Way way = new Way(steps, history.flows(), history.outcome());
        if (ways.size() < Analysis.MOST_VARIANTS || ways.containsKey(way)) {
            ways.computeIfAbsent(way, first -> new Times()).add(history.duration());
        }
    }

    List<Variant> mostFrequentFirst() {
        return ways.entrySet().stream()
                .map(found -> new Variant(
                        List.copyOf(found.getKey().steps().values()),
                        found.getKey().flows(),
                        found.getKey().outcome(),
                        found.getValue().durations()))
                .sorted(Comparator.comparingLong(Variant::cases).reversed())
                .toList();
    }
}

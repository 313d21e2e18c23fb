package org.chancery.features.reports.engine.statistics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;
import org.chancery.features.reports.api.StatisticsService.OpenCases;
import org.chancery.features.reports.api.StatisticsService.Step;

/** Merges partial statistics across buckets, definitions and shards. */
public final class StatisticsMerger {

    private StatisticsMerger() {}

    /** Returns one entry per element, in order of first appearance. */
    public static List<Step> mergeSteps(Stream<Step> parts) {
        return List.copyOf(
                parts.collect(Collectors.toMap(Step::element, Function.identity(), Step::plus, LinkedHashMap::new))
                        .values());
    }

    /** Returns one entry per service, ordered by key. */
    public static List<OpenCases> mergeOpen(Stream<OpenCases> parts) {
        return List.copyOf(
                parts.collect(Collectors.toMap(OpenCases::service, Function.identity(), OpenCases::plus, TreeMap::new))
                        .values());
    }

    /** Returns one entry per service, ordered by key. */
    public static List<ClosedCases> mergeClosed(Stream<ClosedCases> parts) {
        return parts
                .collect(Collectors.groupingBy(ClosedCases::service, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(StatisticsMerger::mergeService)
                .toList();
    }

    /** Merges in one pass, since there may be a part for each of a thousand buckets. */
    private static ClosedCases mergeService(List<ClosedCases> parts) {
        return new ClosedCases(
                parts.getFirst().service(),
                parts.stream().mapToLong(ClosedCases::inTime).sum(),
                parts.stream().mapToLong(ClosedCases::late).sum(),
                parts.stream().mapToLong(ClosedCases::withoutLimit).sum(),
                new DurationHistogram(parts.stream()
                        .flatMap(part -> part.durations().buckets().stream())
                        .toList()));
    }
}

package org.chancery.engine.statistics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Durations;
import org.chancery.engine.Statistics.Closed;
import org.chancery.engine.Statistics.Open;
import org.chancery.engine.Statistics.Step;

/** Merges partial statistics across buckets, definitions and shards. */
public final class Sums {

    private Sums() {}

    /** Returns one entry per element, in order of first appearance. */
    public static List<Step> steps(Stream<Step> parts) {
        return List.copyOf(
                parts.collect(Collectors.toMap(Step::element, Function.identity(), Step::plus, LinkedHashMap::new))
                        .values());
    }

    /** Returns one entry per service, ordered by key. */
    public static List<Open> open(Stream<Open> parts) {
        return List.copyOf(parts.collect(Collectors.toMap(Open::service, Function.identity(), Open::plus, TreeMap::new))
                .values());
    }

    /** Returns one entry per service, ordered by key. */
    public static List<Closed> closed(Stream<Closed> parts) {
        return parts
                .collect(Collectors.groupingBy(Closed::service, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Sums::ofOneService)
                .toList();
    }

    /** Merges in one pass, since there may be a part for each of a thousand buckets. */
    private static Closed ofOneService(List<Closed> parts) {
        return new Closed(
                parts.getFirst().service(),
                parts.stream().mapToLong(Closed::inTime).sum(),
                parts.stream().mapToLong(Closed::late).sum(),
                parts.stream().mapToLong(Closed::withoutLimit).sum(),
                new Durations(parts.stream()
                        .flatMap(part -> part.durations().bands().stream())
                        .toList()));
    }
}

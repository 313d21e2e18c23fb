package org.chancery.engine.insight;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.Insights;
import org.chancery.engine.Insights.Analysis;
import org.chancery.engine.Insights.Bottleneck;
import org.chancery.engine.Insights.Selection;

/** Aggregates the case histories of one or all shards into an analysis, without retaining them. */
public final class Mining {

    private final Times cases = new Times();
    private final Variants variants = new Variants();
    private final Map<String, StepTime> steps = new TreeMap<>();
    private long read;

    Mining() {}

    /** See {@link Insights#analyse}. */
    public static Analysis of(Insights source, Actor actor, Selection selection, LongPredicate goesOn) {
        Mining mining = new Mining();
        source.histories(actor, selection, history -> {
            mining.add(history);
            return goesOn.test(mining.read);
        });
        return mining.analysis();
    }

    void add(CaseHistory history) {
        read++;
        cases.add(history.duration());
        variants.add(history);
        history.visits().stream()
                .filter(visit -> visit.step().kind() != Kind.SUBPROCESS)
                .collect(Collectors.groupingBy(visit -> visit.step().element()))
                .forEach((element, visits) -> steps.computeIfAbsent(
                                element, first -> new StepTime(visits.getLast().step()))
                        .add(visits));
    }

    Analysis analysis() {
        return new Analysis(
                cases.durations(),
                cases.sum(),
                variants.mostFrequentFirst(),
                steps.values().stream()
                        .filter(StepTime::tookTime)
                        .map(StepTime::bottleneck)
                        .sorted(Comparator.comparing(Bottleneck::criticalTime)
                                .thenComparing(step -> step.waiting().plus(step.working()))
                                .reversed())
                        .toList());
    }
}

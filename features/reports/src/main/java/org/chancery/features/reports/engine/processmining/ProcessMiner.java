package org.chancery.features.reports.engine.processmining;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.ProcessMiningService;
import org.chancery.features.reports.api.ProcessMiningService.Analysis;
import org.chancery.features.reports.api.ProcessMiningService.Bottleneck;
import org.chancery.features.reports.api.ProcessMiningService.Selection;

/** Aggregates the case histories of one or all shards into an analysis, without retaining them. */
public final class ProcessMiner {

    private final DurationAccumulator cases = new DurationAccumulator();
    private final VariantCollector variants = new VariantCollector();
    private final Map<String, StepTimeAccumulator> steps = new TreeMap<>();
    private long caseCount;

    ProcessMiner() {}

    /** See {@link ProcessMiningService#analyse}. */
    public static Analysis analyse(
            ProcessMiningService source, Actor actor, Selection selection, LongPredicate shouldContinue) {
        ProcessMiner miner = new ProcessMiner();
        source.forEachHistory(actor, selection, history -> {
            miner.add(history);
            return shouldContinue.test(miner.caseCount);
        });
        return miner.analysis();
    }

    void add(CaseHistory history) {
        caseCount++;
        cases.add(history.duration());
        variants.add(history);
        history.activityRuns().stream()
                .filter(activity -> activity.step().kind() != Kind.SUBPROCESS)
                .collect(Collectors.groupingBy(activity -> activity.step().element()))
                .forEach((element, activities) -> steps.computeIfAbsent(
                                element,
                                first -> new StepTimeAccumulator(
                                        activities.getLast().step()))
                        .add(activities));
    }

    Analysis analysis() {
        return new Analysis(
                cases.durations(),
                cases.sum(),
                variants.mostFrequentFirst(),
                steps.values().stream()
                        .filter(StepTimeAccumulator::hasDuration)
                        .map(StepTimeAccumulator::toBottleneck)
                        .sorted(Comparator.comparing(Bottleneck::criticalTime)
                                .thenComparing(step -> step.waiting().plus(step.working()))
                                .reversed())
                        .toList());
    }
}

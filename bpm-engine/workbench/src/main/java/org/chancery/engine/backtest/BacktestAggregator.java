package org.chancery.engine.backtest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.workbench.BacktestService.Assumption;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Change;
import org.chancery.engine.api.workbench.BacktestService.Count;
import org.chancery.engine.api.workbench.BacktestService.Kind;
import org.chancery.engine.api.workbench.BacktestService.Result;
import org.chancery.engine.api.workbench.BacktestService.Summary;
import org.chancery.engine.api.workbench.BacktestService.Uncertainty;
import org.chancery.engine.api.workbench.BacktestService.Verdict;

/** Aggregates the case results of a run. Written by the run's thread and read only after it finishes. */
final class BacktestAggregator {

    private static final int MAX_DIFFERENCES = 20;
    private static final Set<Kind> OUTCOMES = Set.of(Kind.STATUS, Kind.END, Kind.DECISION, Kind.WITHHELD_DECISION);

    /**
     * @param hidden whether the files read a withheld fact of the case
     * @param usedStatistics whether the result may change once more cases are observed
     */
    record Evaluation(
            CaseResult result,
            Optional<Duration> durationChange,
            Set<Assumption> assumptions,
            boolean hidden,
            boolean usedStatistics) {}

    private final Map<Verdict, Integer> verdicts = new EnumMap<>(Verdict.class);
    private final Map<Change, Integer> kinds = new HashMap<>();
    private final Map<Uncertainty, Integer> uncertainties = new HashMap<>();
    private final Map<Assumption, Integer> assumptions = new HashMap<>();
    private final List<Duration> durationChanges = new ArrayList<>();
    private final List<CaseResult> listed = new ArrayList<>();
    private final Set<String> hidden = new HashSet<>();
    private int cases;
    private int outcomes;

    void add(Evaluation evaluation) {
        CaseResult result = evaluation.result();
        cases++;
        verdicts.merge(result.verdict(), 1, Integer::sum);
        evaluation.assumptions().forEach(assumption -> assumptions.merge(assumption, 1, Integer::sum));
        if (result.verdict() == Verdict.SAME) {
            return;
        }
        result.differences().forEach(difference -> kinds.merge(difference.change(), 1, Integer::sum));
        result.uncertainty().ifPresent(uncertainty -> uncertainties.merge(uncertainty, 1, Integer::sum));
        evaluation.durationChange().ifPresent(durationChanges::add);
        if (result.uncertainty().isEmpty()
                && !result.open()
                && result.differences().stream()
                        .anyMatch(difference ->
                                OUTCOMES.contains(difference.change().kind()))) {
            outcomes++;
        }
        if (evaluation.hidden()) {
            hidden.add(result.number());
        }
        listed.add(new CaseResult(
                result.number(),
                result.submitted(),
                result.open(),
                result.verdict(),
                result.differences().stream().limit(MAX_DIFFERENCES).toList(),
                result.uncertainty()));
    }

    Result result(List<String> skippedShards) {
        int better = count(Verdict.BETTER);
        int worse = count(Verdict.WORSE);
        return new Result(
                new Summary(cases, better + worse + count(Verdict.CHANGED), better, worse, count(Verdict.UNDECIDED)),
                outcomes,
                ObservedStepStatistics.median(durationChanges),
                rank(kinds, Comparator.comparing(Change::kind).thenComparing(Change::subject)),
                rank(uncertainties, Comparator.comparing(Uncertainty::toString)),
                rank(assumptions, Comparator.comparing(Assumption::element)),
                hidden.size(),
                skippedShards);
    }

    /** @param includeHidden whether to include hidden cases */
    List<CaseResult> cases(boolean includeHidden) {
        return listed.stream()
                .filter(result -> includeHidden || !hidden.contains(result.number()))
                .sorted(Comparator.comparing(CaseResult::submitted)
                        .thenComparing(CaseResult::number)
                        .reversed())
                .toList();
    }

    private int count(Verdict verdict) {
        return verdicts.getOrDefault(verdict, 0);
    }

    private static <T> List<Count<T>> rank(Map<T, Integer> counts, Comparator<T> tieBreaker) {
        return counts.entrySet().stream()
                .map(entry -> new Count<>(entry.getKey(), entry.getValue()))
                .sorted(Comparator.<Count<T>>comparingInt(count -> -count.cases())
                        .thenComparing(Count::item, tieBreaker))
                .toList();
    }
}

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
import org.chancery.engine.Backtests.Assumption;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Change;
import org.chancery.engine.Backtests.Count;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Backtests.Result;
import org.chancery.engine.Backtests.Summary;
import org.chancery.engine.Backtests.Verdict;

/** Aggregates the case results of a run. Written by the run's thread and read only after it finishes. */
final class Tally {

    private static final int MOST_DIFFERENCES = 20;
    private static final Set<Kind> OUTCOMES = Set.of(Kind.STATUS, Kind.END, Kind.DECISION, Kind.WITHHELD_DECISION);

    /**
     * @param concealed whether the files read a withheld fact of the case
     * @param askedHabits whether the result may change once more cases are observed
     */
    record Tried(Case of, Optional<Duration> longer, Set<Assumption> assumed, boolean concealed, boolean askedHabits) {}

    private final Map<Verdict, Integer> verdicts = new EnumMap<>(Verdict.class);
    private final Map<Change, Integer> kinds = new HashMap<>();
    private final Map<Doubt, Integer> doubts = new HashMap<>();
    private final Map<Assumption, Integer> assumed = new HashMap<>();
    private final List<Duration> longer = new ArrayList<>();
    private final List<Case> listed = new ArrayList<>();
    private final Set<String> concealed = new HashSet<>();
    private int cases;
    private int outcomes;

    void add(Tried tried) {
        Case one = tried.of();
        cases++;
        verdicts.merge(one.verdict(), 1, Integer::sum);
        tried.assumed().forEach(assumption -> assumed.merge(assumption, 1, Integer::sum));
        if (one.verdict() == Verdict.SAME) {
            return;
        }
        one.differences().forEach(difference -> kinds.merge(difference.change(), 1, Integer::sum));
        one.doubt().ifPresent(doubt -> doubts.merge(doubt, 1, Integer::sum));
        tried.longer().ifPresent(longer::add);
        if (one.doubt().isEmpty()
                && !one.open()
                && one.differences().stream()
                        .anyMatch(difference ->
                                OUTCOMES.contains(difference.change().kind()))) {
            outcomes++;
        }
        if (tried.concealed()) {
            concealed.add(one.number());
        }
        listed.add(new Case(
                one.number(),
                one.filed(),
                one.open(),
                one.verdict(),
                one.differences().stream().limit(MOST_DIFFERENCES).toList(),
                one.doubt()));
    }

    Result result(List<String> shardsLeftOut) {
        int better = count(Verdict.BETTER);
        int worse = count(Verdict.WORSE);
        return new Result(
                new Summary(cases, better + worse + count(Verdict.CHANGED), better, worse, count(Verdict.UNDECIDED)),
                outcomes,
                Habits.median(longer),
                ranked(kinds, Comparator.comparing(Change::kind).thenComparing(Change::subject)),
                ranked(doubts, Comparator.comparing(Doubt::toString)),
                ranked(assumed, Comparator.comparing(Assumption::element)),
                concealed.size(),
                shardsLeftOut);
    }

    /** @param all whether to include hidden cases */
    List<Case> cases(boolean all) {
        return listed.stream()
                .filter(one -> all || !concealed.contains(one.number()))
                .sorted(Comparator.comparing(Case::filed)
                        .thenComparing(Case::number)
                        .reversed())
                .toList();
    }

    private int count(Verdict verdict) {
        return verdicts.getOrDefault(verdict, 0);
    }

    private static <T> List<Count<T>> ranked(Map<T, Integer> counts, Comparator<T> among) {
        return counts.entrySet().stream()
                .map(entry -> new Count<>(entry.getKey(), entry.getValue()))
                .sorted(Comparator.<Count<T>>comparingInt(count -> -count.cases())
                        .thenComparing(Count::of, among))
                .toList();
    }
}

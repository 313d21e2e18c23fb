package org.chancery.engine.backtest;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.Backtests.Change;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Backtests.Verdict;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.conformance.Node;
import org.chancery.engine.conformance.Values;

/** The differences between two simulations of a case, and their effect on the applicant. */
final class Comparison {

    private static final Duration MOMENT = Duration.ofSeconds(1);
    private static final int LONGEST = 200;

    private final Course before;
    private final Course after;
    private final Set<String> publicFacts;
    private final List<Difference> found = new ArrayList<>();
    private boolean decidedOtherwise;

    /**
     * @param publicFacts from the case's own version, because a draft could declare anything public
     * @param now the time up to which an open case was simulated
     */
    Comparison(Course before, Course after, Set<String> publicFacts, Instant filed, Instant now) {
        this.before = before;
        this.after = after;
        this.publicFacts = publicFacts;
        decisions();
        if (after.doubt.isEmpty()) {
            add(Kind.STATUS, "", before.status.name(), after.status.name());
            counts(before.steps, after.steps, this::kindOf);
            counts(before.branches, after.branches, flow -> Kind.BRANCH);
            limit("promised", Effect.Dated::promised, now);
            limit("statutory", Effect.Dated::statutory, now);
            if (longer().isPresent() || before.ended.isPresent() != after.ended.isPresent()) {
                add(Kind.DURATION, "", duration(before, filed), duration(after, filed));
            }
        }
        found.sort(Comparator.comparing(difference -> difference.change().kind()));
    }

    List<Difference> differences() {
        return found;
    }

    /** Returns the change in duration; empty if it is unchanged or either simulation did not end. */
    Optional<Duration> longer() {
        return before.ended
                .flatMap(then -> after.ended.map(end -> Duration.between(then, end)))
                .filter(change -> change.abs().compareTo(MOMENT) >= 0);
    }

    /** Returns the verdict. Both simulations must have ended. */
    Verdict verdict() {
        int gain = granted(after.status) - granted(before.status);
        if (gain == 0 && before.status == after.status && !decidedOtherwise) {
            gain = longer().map(change -> change.isNegative() ? 1 : -1).orElse(0);
        }
        if (gain != 0) {
            return gain > 0 ? Verdict.BETTER : Verdict.WORSE;
        }
        return found.isEmpty() ? Verdict.SAME : Verdict.CHANGED;
    }

    private static int granted(Status status) {
        return status == Status.GRANTED ? 2 : status == Status.GRANTED_IN_PART ? 1 : 0;
    }

    private void decisions() {
        Map<String, List<String>> then = outputs(before);
        Map<String, List<String>> now = outputs(after);
        for (String output : both(then, now)) {
            List<String> one = then.getOrDefault(output, List.of());
            List<String> other = now.getOrDefault(output, List.of());
            // an unfinished simulation may still produce the remaining outputs
            int common = Math.min(one.size(), other.size());
            one = after.ended.isEmpty() ? one.subList(0, common) : one;
            other = before.ended.isEmpty() ? other.subList(0, common) : other;
            if (one.equals(other)) {
                continue;
            }
            decidedOtherwise |=
                    one.isEmpty() || other.isEmpty() || !one.getLast().equals(other.getLast());
            found.add(
                    publicFacts.contains(output.substring(output.indexOf('/') + 1))
                            ? new Difference(new Change(Kind.DECISION, output), inTurn(one), inTurn(other))
                            : new Difference(new Change(Kind.WITHHELD_DECISION, output), "", ""));
        }
    }

    private static Map<String, List<String>> outputs(Course course) {
        Map<String, List<String>> all = new TreeMap<>();
        course.decisions.forEach(decided -> decided.outputs()
                .forEach((name, value) -> all.computeIfAbsent(
                                decided.decision().id() + "/" + name, key -> new ArrayList<>())
                        .add(Values.show(
                                value instanceof Double number && Double.isFinite(number)
                                        ? BigDecimal.valueOf(number)
                                        : value))));
        return all;
    }

    private static String inTurn(List<String> values) {
        String all = String.join(", ", values);
        return all.codePointCount(0, all.length()) <= LONGEST
                ? all
                : all.substring(0, all.offsetByCodePoints(0, LONGEST)) + "…";
    }

    private Kind kindOf(String element) {
        Node node = after.plan.model().node(element).orElseGet(() -> before.plan.node(element));
        return node.is(Node.Kind.END) ? Kind.END : node.triggeredBy(Node.Trigger.TIMER) ? Kind.TIMER : Kind.STEP;
    }

    private void counts(Map<String, Integer> then, Map<String, Integer> now, Function<String, Kind> kind) {
        for (String id : both(then, now)) {
            add(
                    kind.apply(id),
                    id,
                    then.getOrDefault(id, 0).toString(),
                    now.getOrDefault(id, 0).toString());
        }
    }

    private void limit(String name, Function<Effect.Dated, Instant> due, Instant now) {
        Function<Course, String> dates = course -> course.clocks.ran.stream()
                .limit(5)
                .map(clock -> due.apply(clock.dates()).toString())
                .collect(Collectors.joining(", "));
        Function<Course, String> late = course -> course.clocks.ran.stream()
                        .anyMatch(clock -> clock.closed()
                                .or(() -> course.ended)
                                .orElse(now)
                                .isAfter(due.apply(clock.dates())))
                ? "missed"
                : "kept";
        add(Kind.DEADLINE, name, dates.apply(before), dates.apply(after));
        add(Kind.LATE, name, late.apply(before), late.apply(after));
    }

    private static String duration(Course course, Instant filed) {
        return course.ended.map(end -> Duration.between(filed, end).toString()).orElse("");
    }

    private void add(Kind kind, String subject, String then, String now) {
        if (!then.equals(now)) {
            found.add(new Difference(new Change(kind, subject), then, now));
        }
    }

    private static Set<String> both(Map<String, ?> one, Map<String, ?> other) {
        Set<String> keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        return keys;
    }
}

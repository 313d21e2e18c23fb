package org.chancery.engine.scenario;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.chancery.engine.Cases;
import org.chancery.engine.Notices;
import org.chancery.engine.Ratings;
import org.chancery.engine.scenario.Scenario.Line;

/**
 * Evaluates a scenario line that asserts something about a case.
 *
 * @param actedAt the first leaf that the last action may have appended
 */
record Expectation(Line line, PlayedCase seen, Moments moments, long actedAt) {

    /** @throws Unmet with the expected and actual values */
    void check() {
        String first = line.blank(0);
        switch (line.sentence()) {
            case OPEN -> same(sorted(line.words(0)), seen.open());
            case REACHED -> same(sorted(line.words(0)), sorted(seen.reached(actedAt)));
            case PATH -> inOrder(line.words(0), seen.reached(0));
            case OVERLAP -> holds(overlap(line.words(0)), "scenario.no-overlap");
            case HAPPENED -> same(Integer.parseInt(line.blank(1)), times(first));
            case NEVER -> same(0, times(first));
            case ROWS -> same(sorted(line.words(1)), sorted(rows(first)));
            case STATUS ->
                same(line.oneOf(0, Cases.Status.class), seen.summary().status());
            case TITLE -> same(first, seen.summary().title());
            case PROMISED -> at(first, seen.summary().promised());
            case STATUTORY -> at(first, seen.summary().statutory());
            case NO_DEADLINE -> at("", seen.summary().promised());
            case CLOCK -> holds(seen.hasClock(), "scenario.no-clock");
            case FACT -> same(Optional.of(line.blank(1)), seen.fact(first));
            case FACT_STARTS -> begins(line.blank(1), seen.fact(first).orElse(""));
            case NO_FACT -> same(Optional.empty(), seen.fact(first));
            case TOLD -> told();
            case RATING_STANDS -> same(Optional.empty(), exclusion());
            case RATING_EXCLUDED -> same(Optional.of(line.oneOf(0, Ratings.Exclusion.class)), exclusion());
            case RECORDED -> recorded(first, events(line.blank(1)));
            case NOT_RECORDED -> holds(!events(line.blank(1)).contains(first), "scenario.recorded");
            case ENDED -> ended();
            case GOES_ON -> holds(seen.summary().ended().isEmpty(), "scenario.ended");
            default -> throw new IllegalStateException(line.sentence() + " is not an assertion");
        }
    }

    static void same(Object expected, Object found) {
        if (!expected.equals(found)) {
            throw differs(expected, found);
        }
    }

    private static Unmet differs(Object expected, Object found) {
        return new Unmet("scenario.differs", "expected", expected, "found", found);
    }

    private static void holds(boolean so, String otherwise) {
        if (!so) {
            throw new Unmet(otherwise);
        }
    }

    private static List<String> sorted(List<String> words) {
        return words.stream().distinct().sorted().toList();
    }

    private static void begins(String expected, String found) {
        if (!found.startsWith(expected)) {
            throw differs(expected + "…", found);
        }
    }

    /** Other elements may occur in between. */
    private static void inOrder(List<String> expected, List<String> found) {
        int met = 0;
        for (String element : found) {
            met += met < expected.size() && expected.get(met).equals(element) ? 1 : 0;
        }
        if (met < expected.size()) {
            throw differs(expected, found);
        }
    }

    private void at(String expected, Optional<Instant> found) {
        same(
                expected.isEmpty() ? "" : moments.write(moments.read(expected)),
                found.map(moments::write).orElse(""));
    }

    private int times(String step) {
        return seen.leaves(known(step), "completed", "passed").size();
    }

    /** Rejects unknown steps, so that a typo or a renamed step does not pass as "never happened". */
    private String known(String step) {
        if (!seen.knows(step)) {
            throw new Unmet("scenario.no-such-step", "step", step);
        }
        return step;
    }

    /** Returns whether all steps were open at the same time and each was completed in its own leaf. */
    private boolean overlap(List<String> steps) {
        SortedSet<Long> opened = new TreeSet<>();
        SortedSet<Long> done = new TreeSet<>();
        for (String step : steps) {
            seen.leaves(known(step), "started").stream().findFirst().ifPresent(opened::add);
            seen.leaves(step, "completed").stream().findFirst().ifPresent(done::add);
        }
        return done.size() == steps.size() && !opened.isEmpty() && opened.last() < done.first();
    }

    private List<String> rows(String decision) {
        Map<String, List<String>> rows = seen.rows(0);
        if (!rows.containsKey(decision)) {
            throw new Unmet("scenario.not-decided", "decision", decision, "decided", rows.keySet());
        }
        return rows.get(decision);
    }

    private void told() {
        Optional<Notices.Notice> newest = seen.told();
        same(Optional.of(line.oneOf(0, Notices.Kind.class)), newest.map(Notices.Notice::kind));
        at(line.blank(1), newest.flatMap(Notices.Notice::due));
    }

    private Optional<Ratings.Exclusion> exclusion() {
        return seen.rating().orElseThrow(() -> new Unmet("scenario.not-rated")).excluded();
    }

    /** @param step empty for the whole case */
    private List<String> events(String step) {
        String element = step.isEmpty() ? step : known(step);
        return sorted(seen.trail().stream()
                .filter(event -> element.isEmpty() || event.element().equals(element))
                .map(Cases.Step::transition)
                .toList());
    }

    private static void recorded(String event, List<String> found) {
        if (!found.contains(event)) {
            throw differs(event, found);
        }
    }

    private void ended() {
        Cases.View view = seen.view();
        if (view.summary().ended().isEmpty()) {
            throw new Unmet("scenario.goes-on", "at", view.tokens());
        }
    }
}

package org.chancery.engine.scenario;

import static org.chancery.engine.spi.scenario.ScenarioAssertion.assertEqual;
import static org.chancery.engine.spi.scenario.ScenarioAssertion.mismatch;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;

/**
 * Evaluates a scenario line that asserts something about a case.
 *
 * @param lastActionLeaf the first leaf that the last action may have appended
 */
public record CaseAssertion(
        ScenarioLine line, ScenarioCase actual, ScenarioTimeFormat timeFormat, long lastActionLeaf) {

    /** @throws ScenarioStepException with the expected and actual values */
    void check(ScenarioSentence sentence) {
        String first = line.argument(0);
        switch (sentence) {
            case OPEN -> assertEqual(sorted(line.words(0)), actual.openSteps());
            case REACHED -> assertEqual(sorted(line.words(0)), sorted(actual.reachedElements(lastActionLeaf)));
            case PATH -> assertInOrder(line.words(0), actual.reachedElements(0));
            case OVERLAP -> assertTrue(ranConcurrently(line.words(0)), "scenario.no-overlap");
            case HAPPENED -> assertEqual(Integer.parseInt(line.argument(1)), countCompletions(first));
            case NEVER -> assertEqual(0, countCompletions(first));
            case ROWS -> assertEqual(sorted(line.words(1)), sorted(matchedRules(first)));
            case STATUS ->
                assertEqual(
                        line.enumArgument(0, CaseService.Status.class),
                        actual.summary().status());
            case TITLE -> assertEqual(first, actual.summary().title());
            case PROMISED -> assertTime(first, actual.summary().promised());
            case STATUTORY -> assertTime(first, actual.summary().statutory());
            case NO_DEADLINE -> assertTime("", actual.summary().promised());
            case CLOCK -> assertTrue(actual.hasClock(), "scenario.no-clock");
            case FACT -> assertEqual(Optional.of(line.argument(1)), actual.fact(first));
            case FACT_STARTS ->
                assertStartsWith(line.argument(1), actual.fact(first).orElse(""));
            case NO_FACT -> assertEqual(Optional.empty(), actual.fact(first));
            case NOTIFIED -> assertNotified();
            case NOTICE -> assertNotice(first);
            case RECORDED -> assertRecorded(first, events(line.argument(1)));
            case NOT_RECORDED -> assertTrue(!events(line.argument(1)).contains(first), "scenario.recorded");
            case ENDED -> assertEnded();
            case NOT_ENDED -> assertTrue(actual.summary().ended().isEmpty(), "scenario.ended");
            default -> throw new IllegalStateException(sentence + " is not an assertion");
        }
    }

    private static void assertTrue(boolean condition, String errorCode) {
        if (!condition) {
            throw new ScenarioStepException(errorCode);
        }
    }

    static void assertWords(List<String> expected, List<String> found) {
        if (!sorted(expected).equals(sorted(found))) {
            throw mismatch(sorted(expected), sorted(found));
        }
    }

    private static List<String> sorted(List<String> words) {
        return words.stream().distinct().sorted().toList();
    }

    private static void assertStartsWith(String expected, String found) {
        if (!found.startsWith(expected)) {
            throw mismatch(expected + "…", found);
        }
    }

    /** Other elements may occur in between. */
    private static void assertInOrder(List<String> expected, List<String> found) {
        int matched = 0;
        for (String element : found) {
            matched += matched < expected.size() && expected.get(matched).equals(element) ? 1 : 0;
        }
        if (matched < expected.size()) {
            throw mismatch(expected, found);
        }
    }

    private void assertTime(String expected, Optional<Instant> found) {
        assertEqual(
                expected.isEmpty() ? "" : timeFormat.format(timeFormat.parse(expected)),
                found.map(timeFormat::format).orElse(""));
    }

    private int countCompletions(String step) {
        return actual.leaves(requireKnownStep(step), "completed", "passed").size();
    }

    /** Rejects unknown steps, so that a typo or a renamed step does not pass as "never happened". */
    private String requireKnownStep(String step) {
        if (!actual.hasElement(step)) {
            throw new ScenarioStepException("scenario.no-such-step", "step", step);
        }
        return step;
    }

    /** Returns whether all steps were open at the same time and each was completed in its own leaf. */
    private boolean ranConcurrently(List<String> steps) {
        SortedSet<Long> opened = new TreeSet<>();
        SortedSet<Long> done = new TreeSet<>();
        for (String step : steps) {
            actual.leaves(requireKnownStep(step), "started").stream()
                    .findFirst()
                    .ifPresent(opened::add);
            actual.leaves(step, "completed").stream().findFirst().ifPresent(done::add);
        }
        return done.size() == steps.size() && !opened.isEmpty() && opened.last() < done.first();
    }

    private List<String> matchedRules(String decision) {
        Map<String, List<String>> rows = actual.matchedRules(0);
        if (!rows.containsKey(decision)) {
            throw new ScenarioStepException("scenario.not-decided", "decision", decision, "decided", rows.keySet());
        }
        return rows.get(decision);
    }

    private void assertNotified() {
        Optional<NotificationService.CaseNotification> newest = actual.latestNotification();
        assertEqual(
                Optional.of(line.enumArgument(0, NotificationService.Kind.class)),
                newest.map(NotificationService.CaseNotification::kind));
        assertTime(line.argument(1), newest.flatMap(NotificationService.CaseNotification::due));
    }

    /** @param step empty for the whole case */
    private List<String> events(String step) {
        String element = step.isEmpty() ? step : requireKnownStep(step);
        return sorted(actual.trail().stream()
                .filter(event -> element.isEmpty() || event.element().equals(element))
                .map(CaseService.Step::transition)
                .toList());
    }

    private static void assertRecorded(String event, List<String> found) {
        if (!found.contains(event)) {
            throw mismatch(event, found);
        }
    }

    private void assertEnded() {
        CaseService.View view = actual.view();
        if (view.summary().ended().isEmpty()) {
            throw new ScenarioStepException("scenario.not-ended", "at", view.tokens());
        }
    }

    private void assertNotice(String part) {
        List<String> texts = actual.notifications()
                .flatMap(notice -> notice.texts().values().stream())
                .sorted()
                .toList();
        if (texts.stream().noneMatch(text -> text.contains(part))) {
            throw mismatch(part, texts);
        }
    }
}

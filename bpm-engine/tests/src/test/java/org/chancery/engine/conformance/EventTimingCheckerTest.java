package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.Test;

/** Tests when timers start, when they may fire and how often, regardless of a record's claimed time. */
class EventTimingCheckerTest {

    private static final Instant START = Instant.parse("2026-11-01T08:00:00Z");

    private final FindingCollector findings = new FindingCollector("c1");
    private final EventTimingChecker checker =
            new EventTimingChecker(new ReplayedCaseState(), new FeelEvaluator(() -> ZoneOffset.UTC), findings);

    private static ReplayScope scope(String timer) {
        byte[] bpmn = ProcessModelBuilder.of("p", "", """
                start s
                user a
                boundary t on=a non cycle=%s
                end e
                end e2
                s -> a
                a -> e
                t -> e2
                """.formatted(timer)).getBytes(StandardCharsets.UTF_8);
        ProcessModel model = ProcessModelParser.parse(bpmn).get("p");
        return new ReplayScope("", Optional.empty(), model.process(), false, model, new ModelRef("p", 1, "x"), START);
    }

    private static RecordStep at(long leaf, Instant at, Instant recorded) {
        return new RecordStep(
                leaf,
                0,
                at,
                recorded,
                "passed",
                "c1",
                "t",
                "",
                "",
                Optional.empty(),
                List.of(),
                Map.of(),
                Optional.empty(),
                Map.of());
    }

    private static RecordStep at(Duration after) {
        return at(after.toSeconds(), START.plus(after), START.plus(after));
    }

    private void fire(String timer, Duration after, int time) {
        ReplayScope scope = scope(timer);
        checker.check(at(after), scope.model.node("t").orElseThrow(), START, scope, hourlyBefore(time));
    }

    private static EventOccurrences hourlyBefore(int time) {
        Instant last = START.plus(Duration.ofHours(time - 1));
        return new EventOccurrences(time - 1, last, last);
    }

    private boolean canFire(String timer, int time) {
        ReplayScope scope = scope(timer);
        return checker.canOccur(scope.model.node("t").orElseThrow(), START, scope, hourlyBefore(time));
    }

    @Test
    void eachTimeItsPeriodMustHavePassedOnceMore() {
        fire("R/PT1H", Duration.ofHours(1), 1);
        fire("R/PT1H", Duration.ofHours(2), 2);
        assertThat(findings.all()).isEmpty();
        fire("R/PT1H", Duration.ofHours(2), 3);
        assertThat(findings.all()).extracting(CheckerFinding::code).containsExactly("too-early");
    }

    @Test
    void firesAsOftenAsItRepeats() {
        assertThat(canFire("R/PT1H", 1_000)).isTrue();
        assertThat(canFire("R2/PT1H", 2)).isTrue();
        assertThat(canFire("R2/PT1H", 3)).isFalse();
        assertThat(canFire("PT1H", 1)).isTrue();
        assertThat(canFire("PT1H", 2)).isFalse();
        assertThat(canFire("2026-12-01T00:00:00Z", 2)).isFalse();
    }

    private Optional<Duration> next(String timer, int times, Duration last) {
        ReplayScope scope = scope(timer);
        return checker.nextDueDate(
                        scope.model.node("t").orElseThrow(),
                        START,
                        scope,
                        new EventOccurrences(times, START.plus(last), START))
                .map(due -> Duration.between(START, due));
    }

    /** The engine skips missed repetitions but still counts them. */
    @Test
    void nextTimeIsAfterTheLast() {
        assertThat(next("R/PT1H", 0, Duration.ZERO)).contains(Duration.ofHours(1));
        assertThat(next("R/PT1H", 1, Duration.ofMinutes(61))).contains(Duration.ofHours(2));
        assertThat(next("R/PT1H", 1, Duration.ofHours(5))).contains(Duration.ofHours(6));
        assertThat(next("R3/PT1H", 1, Duration.ofHours(5))).isEmpty();
    }

    @Test
    void postdatedRecordIsExposedByTheNext() {
        fire("R/P10D", Duration.ofDays(10), 1);
        assertThat(findings.all()).isEmpty();
        checker.observeTime(at(Duration.ofDays(10)));
        assertThat(findings.all()).isEmpty();
        checker.observeTime(at(Duration.ofDays(1)));
        checker.observeTime(at(Duration.ofDays(2)));
        assertThat(findings.all()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("too-early");
            assertThat(finding.leaf()).isEqualTo(Duration.ofDays(1).toSeconds());
            assertThat(finding.element()).isEqualTo("t");
        });
    }

    @Test
    void timerDoesNotRunFromLongBeforeItsRecord() {
        Instant recorded = START.plus(Duration.ofDays(20));
        assertThat(at(1, recorded.minusSeconds(300), recorded).timerStart()).isEqualTo(recorded.minusSeconds(300));
        assertThat(at(1, START, recorded).timerStart()).isEqualTo(recorded);
    }

    @Test
    void backdatedRecordCountsFromTheLogsLatestTime() {
        LedgerTimeTracker times = new LedgerTimeTracker();
        Instant now = START.plus(Duration.ofDays(20));
        for (int leaf = 0; leaf < 9; leaf++) {
            times.observe(leaf, now.plusSeconds(leaf));
        }
        times.observe(9, START); // backdated
        times.observe(10, Instant.parse("2099-01-01T00:00:00Z")); // postdated
        times.observe(11, now.plusSeconds(11));
        assertThat(times.correct(at(9, START, START)).timerStart()).isBetween(now.minus(RecordStep.MAX_TIME_SKEW), now);
        assertThat(times.correct(at(11, now.plusSeconds(11), now.plusSeconds(11)))
                        .timerStart())
                .as("neither lie moves what others say")
                .isEqualTo(now.plusSeconds(11));

        LedgerTimeTracker again = new LedgerTimeTracker();
        CheckerStateWriter saved = new CheckerStateWriter();
        times.write(saved);
        again.read(new CheckerStateReader(saved.toByteArray()));
        assertThat(again.correct(at(9, START, START))).isEqualTo(times.correct(at(9, START, START)));
        again.observe(12, START);
        assertThat(again.correct(at(12, START, START)).recorded()).isAfter(START);
        assertThat(again.latest()).isEqualTo(Instant.parse("2099-01-01T00:00:00Z"));
    }
}

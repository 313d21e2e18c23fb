package org.chancery.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.ledger.ToldClock.Fault;
import org.chancery.ledger.ToldClock.Objection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests records with which an office might try to gain time. Dates are in November 2026, where the 2nd is a Monday. The
 * office closes at 10:00 UTC.
 */
class ToldClockTest {

    private final ToldClock clock = new ToldClock();

    @BeforeEach
    void startedOnMonday() {
        assertThat(started(at(2, 1), at(2, 1))).isEmpty();
        assertThat(dates(3, 5)).isEmpty();
    }

    @Test
    void aLawfulPauseAndExtension() {
        assertThat(paused("HEARING", at(3, 2), at(5, 10), at(3, 2))).isEmpty();
        assertThat(dates(6, 10)).isEmpty();
        assertThat(resumed(at(4, 2), at(4, 2))).isEmpty();
        assertThat(dates(4, 6)).isEmpty();
        assertThat(extended(at(4, 3))).isEmpty();
        assertThat(dates(4, 11)).isEmpty();
        assertThat(clock.endOfRecord()).isEmpty();
        assertThat(clock.dates()).contains(new ToldClock.Dates(at(4, 10), at(11, 10)));
    }

    @Test
    void datesThatMoveForNoReason() {
        assertThat(dates(3, 6)).containsExactly(Fault.DATE);
        assertThat(clock.dates().orElseThrow().statutory()).isEqualTo(at(5, 10));
    }

    @Test
    void aGroundThatIsNotListed() {
        assertThat(paused("LUNCH", at(3, 2), at(5, 10), at(3, 2))).containsExactly(Fault.PAUSE);
    }

    @Test
    void aGroundForTheSecondTime() {
        paused("HEARING", at(3, 2), at(5, 10), at(3, 2));
        resumed(at(3, 3), at(3, 3));
        assertThat(paused("HEARING", at(3, 4), at(5, 10), at(3, 4))).containsExactly(Fault.PAUSE);
    }

    @Test
    void aPauseWhenTheLimitIsOverOrDatedBack() {
        assertThat(paused("HEARING", at(6, 2), at(10, 10), at(6, 2))).containsExactly(Fault.PAUSE);
        startedOnMonday();
        assertThat(paused("HEARING", at(5, 9), at(9, 10), at(6, 2))).containsExactly(Fault.TIME);
    }

    @Test
    void aPauseThatIsLongerThanItsGroundAllows() {
        paused("HEARING", at(3, 2), at(6, 10), at(3, 2));
        assertThat(dates(9, 11)).containsOnly(Fault.DATE);
        assertThat(clock.dates()).contains(new ToldClock.Dates(at(6, 10), at(10, 10)));
        assertThat(resumed(at(9, 2), at(9, 2))).containsExactly(Fault.DATE);
    }

    @Test
    void aStartOrAResumptionDatedAhead() {
        paused("HEARING", at(3, 2), at(5, 10), at(3, 2));
        assertThat(resumed(at(5, 2), at(4, 2))).containsExactly(Fault.TIME);
        assertThat(started(at(9, 1), at(4, 3))).containsExactly(Fault.TIME);
    }

    @Test
    void aResumptionThatLeavesTheLatestDates() {
        paused("HEARING", at(3, 2), at(5, 10), at(3, 2));
        dates(6, 10);
        resumed(at(4, 2), at(4, 2));
        assertThat(clock.endOfRecord()).map(Objection::fault).contains(Fault.INCOMPLETE);
    }

    @Test
    void anExtensionTooLateOrTwice() {
        assertThat(extended(at(6, 2))).containsExactly(Fault.EXTENSION);
        startedOnMonday();
        assertThat(extended(at(3, 2))).isEmpty();
        assertThat(extended(at(3, 3))).containsExactly(Fault.EXTENSION);
    }

    @Test
    void anEscalationTooEarlyOrTwice() {
        assertThat(told(at(3, 11), Map.of("type", "clock-escalated", "limit", "STATUTORY")))
                .containsExactly(Fault.ESCALATION);
        Map<String, Object> promise = Map.of("type", "clock-escalated", "limit", "PROMISED");
        assertThat(told(at(3, 11), promise)).isEmpty();
        assertThat(told(at(3, 12), promise)).containsExactly(Fault.ESCALATION);
    }

    @Test
    void whatCannotBeReadOrNeverEnds() {
        assertThat(told(at(3, 2), Map.of("type", "clock-started", "grounds", 7)))
                .containsExactly(Fault.INCOMPLETE);
        assertThat(resumed(at(3, 2), at(3, 2))).containsExactly(Fault.INCOMPLETE);
        paused("LUNCH", at(3, 2), Instant.MAX, at(3, 2));
        assertThat(dates(3, 5)).containsExactly(Fault.INCOMPLETE);
    }

    private List<Fault> started(Instant from, Instant recorded) {
        Map<String, Object> told = new HashMap<>(Map.of("type", "clock-started", "from", from.toString()));
        told.putAll(Map.of("zone", "Asia/Shanghai", "closing", "18:00", "office", "amr"));
        told.putAll(Map.of("promised", "1 WORKING", "statutory", "3 WORKING", "extension", "3 WORKING"));
        told.put("grounds", Map.of("HEARING", "2 WORKING"));
        return told(recorded, told);
    }

    private List<Fault> paused(String ground, Instant from, Instant until, Instant recorded) {
        return told(
                recorded,
                Map.of("type", "clock-paused", "ground", ground, "from", from.toString(), "until", until.toString()));
    }

    private List<Fault> resumed(Instant until, Instant recorded) {
        return told(recorded, Map.of("type", "clock-resumed", "until", until.toString()));
    }

    private List<Fault> extended(Instant recorded) {
        return told(recorded, Map.of("type", "clock-extended"));
    }

    private List<Fault> dates(int promised, int statutory) {
        Map<String, String> facts = Map.of(
                "promised",
                at(promised, 10).toString(),
                "statutory",
                at(statutory, 10).toString());
        return told(at(2, 1), Map.of("type", "deadlines", "facts", facts));
    }

    private List<Fault> told(Instant recorded, Map<String, Object> transition) {
        return clock.told(transition, recorded).stream().map(Objection::fault).toList();
    }

    private static Instant at(int day, int hour) {
        return Instant.parse("2026-11-%02dT%02d:00:00Z".formatted(day, hour));
    }
}

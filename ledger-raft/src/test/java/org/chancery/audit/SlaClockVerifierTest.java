package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.audit.SlaClockVerifier.Violation;
import org.chancery.audit.SlaClockVerifier.ViolationType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests records with which an office might try to gain time. Dates are in November 2026, where the 2nd is a Monday. The
 * office closes at 10:00 UTC.
 */
class SlaClockVerifierTest {

    private final SlaClockVerifier clock = new SlaClockVerifier();

    @BeforeEach
    void startOnMonday() {
        assertThat(start(at(2, 1), at(2, 1))).isEmpty();
        assertThat(recordDates(3, 5)).isEmpty();
    }

    @Test
    void acceptsValidPauseAndExtension() {
        assertThat(pause("HEARING", at(3, 2), at(5, 10), at(3, 2))).isEmpty();
        assertThat(recordDates(6, 10)).isEmpty();
        assertThat(resume(at(4, 2), at(4, 2))).isEmpty();
        assertThat(recordDates(4, 6)).isEmpty();
        assertThat(extend(at(4, 3))).isEmpty();
        assertThat(recordDates(4, 11)).isEmpty();
        assertThat(clock.endRecord()).isEmpty();
        assertThat(clock.dates()).contains(new SlaClockVerifier.DueDates(at(4, 10), at(11, 10)));
    }

    @Test
    void reportsUnexplainedDateChange() {
        assertThat(recordDates(3, 6)).containsExactly(ViolationType.DATE);
        assertThat(clock.dates().orElseThrow().statutory()).isEqualTo(at(5, 10));
    }

    @Test
    void reportsUnlistedPauseReason() {
        assertThat(pause("LUNCH", at(3, 2), at(5, 10), at(3, 2))).containsExactly(ViolationType.PAUSE);
    }

    @Test
    void reportsReusedPauseReason() {
        pause("HEARING", at(3, 2), at(5, 10), at(3, 2));
        resume(at(3, 3), at(3, 3));
        assertThat(pause("HEARING", at(3, 4), at(5, 10), at(3, 4))).containsExactly(ViolationType.PAUSE);
    }

    @Test
    void reportsAutomaticPauseForAnyReasonButAnAnswer() {
        Map<String, Object> pause = Map.of(
                "type",
                "clock-paused",
                "automatic",
                true,
                "ground",
                "HEARING",
                "from",
                at(3, 2).toString(),
                "until",
                at(5, 10).toString());

        assertThat(apply(at(3, 2), pause)).containsExactly(ViolationType.PAUSE);
    }

    @Test
    void reportsAnyChangeToAStoppedClock() {
        assertThat(apply(at(2, 5), Map.of("type", "clock-stopped"))).isEmpty();

        assertThat(apply(at(3, 11), Map.of("type", "clock-escalated", "limit", "PROMISED")))
                .containsExactly(ViolationType.INCOMPLETE);
        assertThat(extend(at(3, 2))).containsExactly(ViolationType.INCOMPLETE);
        assertThat(start(at(4, 1), at(4, 1))).isEmpty();
    }

    @Test
    void reportsLateOrBackdatedPause() {
        assertThat(pause("HEARING", at(6, 2), at(10, 10), at(6, 2))).containsExactly(ViolationType.PAUSE);
        startOnMonday();
        assertThat(pause("HEARING", at(5, 9), at(9, 10), at(6, 2))).containsExactly(ViolationType.TIME);
    }

    @Test
    void reportsPauseLongerThanAllowed() {
        pause("HEARING", at(3, 2), at(6, 10), at(3, 2));
        assertThat(recordDates(9, 11)).containsOnly(ViolationType.DATE);
        assertThat(clock.dates()).contains(new SlaClockVerifier.DueDates(at(6, 10), at(10, 10)));
        assertThat(resume(at(9, 2), at(9, 2))).containsExactly(ViolationType.DATE);
    }

    @Test
    void reportsPostdatedStartOrResumption() {
        pause("HEARING", at(3, 2), at(5, 10), at(3, 2));
        assertThat(resume(at(5, 2), at(4, 2))).containsExactly(ViolationType.TIME);
        assertThat(start(at(9, 1), at(4, 3))).containsExactly(ViolationType.TIME);
    }

    @Test
    void reportsResumptionThatKeepsTheLatestDates() {
        pause("HEARING", at(3, 2), at(5, 10), at(3, 2));
        recordDates(6, 10);
        resume(at(4, 2), at(4, 2));
        assertThat(clock.endRecord()).map(Violation::type).contains(ViolationType.INCOMPLETE);
    }

    @Test
    void reportsLateOrRepeatedExtension() {
        assertThat(extend(at(6, 2))).containsExactly(ViolationType.EXTENSION);
        startOnMonday();
        assertThat(extend(at(3, 2))).isEmpty();
        assertThat(extend(at(3, 3))).containsExactly(ViolationType.EXTENSION);
    }

    @Test
    void reportsEarlyOrRepeatedEscalation() {
        assertThat(apply(at(3, 11), Map.of("type", "clock-escalated", "limit", "STATUTORY")))
                .containsExactly(ViolationType.ESCALATION);
        Map<String, Object> promise = Map.of("type", "clock-escalated", "limit", "PROMISED");
        assertThat(apply(at(3, 11), promise)).isEmpty();
        assertThat(apply(at(3, 12), promise)).containsExactly(ViolationType.ESCALATION);
    }

    @Test
    void reportsUnreadableOrEndlessClock() {
        assertThat(apply(at(3, 2), Map.of("type", "clock-started", "grounds", 7)))
                .containsExactly(ViolationType.INCOMPLETE);
        assertThat(resume(at(3, 2), at(3, 2))).containsExactly(ViolationType.INCOMPLETE);
        pause("LUNCH", at(3, 2), Instant.MAX, at(3, 2));
        assertThat(recordDates(3, 5)).containsExactly(ViolationType.INCOMPLETE);
    }

    private List<ViolationType> start(Instant from, Instant recorded) {
        Map<String, Object> transition = new HashMap<>(Map.of("type", "clock-started", "from", from.toString()));
        transition.putAll(Map.of("zone", "Asia/Shanghai", "closing", "18:00", "office", "amr"));
        transition.putAll(Map.of("promised", "1 WORKING", "statutory", "3 WORKING", "extension", "3 WORKING"));
        transition.put("grounds", Map.of("HEARING", "2 WORKING"));
        return apply(recorded, transition);
    }

    private List<ViolationType> pause(String reason, Instant from, Instant until, Instant recorded) {
        return apply(
                recorded,
                Map.of("type", "clock-paused", "ground", reason, "from", from.toString(), "until", until.toString()));
    }

    private List<ViolationType> resume(Instant until, Instant recorded) {
        return apply(recorded, Map.of("type", "clock-resumed", "until", until.toString()));
    }

    private List<ViolationType> extend(Instant recorded) {
        return apply(recorded, Map.of("type", "clock-extended"));
    }

    private List<ViolationType> recordDates(int promised, int statutory) {
        Map<String, String> facts = Map.of(
                "promised",
                at(promised, 10).toString(),
                "statutory",
                at(statutory, 10).toString());
        return apply(at(2, 1), Map.of("type", "deadlines", "facts", facts));
    }

    private List<ViolationType> apply(Instant recorded, Map<String, Object> transition) {
        return clock.apply(transition, recorded).stream().map(Violation::type).toList();
    }

    private static Instant at(int day, int hour) {
        return Instant.parse("2026-11-%02dT%02d:00:00Z".formatted(day, hour));
    }
}

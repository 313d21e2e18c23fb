package org.chancery.engine.sla;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService.Limit;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;

/** Records clock events in the ledger, with enough data to recalculate deadlines independently (ADR 0033). */
record SlaEventRecorder(CaseEventRecorder transitions) {

    /** What has paused or resumed a clock. */
    enum Cause {
        STAFF,
        CASE
    }

    void recordStart(SlaClockHistory history, BusinessCalendar businessCalendar) {
        SlaPolicy policy = history.policy();
        Map<String, String> reasons = new TreeMap<>();
        policy.grounds().forEach((reason, maxPause) -> reasons.put(reason.name(), format(maxPause)));
        transitions.add(transitions
                .newProgressTransition("clock-started")
                .with("from", history.from().toString())
                .with("zone", businessCalendar.zone().getId())
                .with("closing", businessCalendar.closingTime().toString())
                .with("office", policy.office())
                .with("promised", format(policy.promised()))
                .with("statutory", format(policy.statutory()))
                .with("extension", policy.extension() == 0 ? null : format(policy.extensionDays()))
                .with("grounds", reasons.isEmpty() ? null : reasons));
    }

    void recordPause(Pause pause, Cause cause) {
        transitions.add(pauseTransition("clock-paused", pause)
                .with("from", pause.from().toString())
                .with("automatic", cause == Cause.CASE ? true : null));
    }

    void recordResume(Pause pause, Cause cause) {
        transitions.add(pauseTransition("clock-resumed", pause).with("automatic", cause == Cause.CASE ? true : null));
    }

    void recordStop() {
        transitions.add(transitions.newProgressTransition("clock-stopped"));
    }

    /** Records that a pause reached its maximum length, which changes no deadline. */
    void recordPauseExpiry(Pause pause) {
        transitions.add(pauseTransition("clock-lapsed", pause));
    }

    void recordExtension(SlaPolicy policy) {
        transitions.add(
                transitions.newProgressTransition("clock-extended").with("extension", format(policy.extensionDays())));
    }

    void recordEscalation(Limit limit, Instant due) {
        transitions.add(transitions
                .newProgressTransition("clock-escalated")
                .with("limit", limit.name())
                .with("due", due.toString()));
    }

    /** Records the deadlines that result from the earlier events, and the calendar used. */
    void recordDeadlines(SlaDates dates, BusinessCalendar.Excerpt excerpt) {
        transitions.add(withCalendar(transitions.newDeadlinesTransition(dates.promised(), dates.statutory()), excerpt));
    }

    static BusinessTransition withCalendar(BusinessTransition transition, BusinessCalendar.Excerpt excerpt) {
        Map<String, Object> calendar = new TreeMap<>();
        excerpt.years().forEach((year, hash) -> calendar.put(year.toString(), hash));
        return transition
                .with("calendar", calendar)
                .with("off", formatDates(excerpt.holidays()))
                .with("work", formatDates(excerpt.makeUpDays()));
    }

    private BusinessTransition pauseTransition(String type, Pause pause) {
        return transitions
                .newProgressTransition(type)
                .with("ground", pause.reason().name())
                .with("until", pause.until().toString());
    }

    private static String format(SlaPolicy.Days days) {
        return days.count() + " " + days.kind();
    }

    /** Returns null for an empty list, which omits the member. */
    private static List<String> formatDates(List<LocalDate> days) {
        return days.isEmpty() ? null : days.stream().map(LocalDate::toString).toList();
    }
}

package org.chancery.engine.deadline;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.engine.Counting;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.Limits;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.gate.Transition;

/** Records clock events in the ledger, with enough data to recalculate deadlines independently (ADR 0033). */
record ClockRecord(CaseTransitions transitions) {

    void started(Course course, Counting counting) {
        Limits limits = course.limits();
        Map<String, String> grounds = new TreeMap<>();
        limits.grounds().forEach((ground, longest) -> grounds.put(ground.name(), text(longest)));
        transitions.add(transitions
                .of("clock-started")
                .with("from", course.from().toString())
                .with("zone", counting.zone().getId())
                .with("closing", counting.closing().toString())
                .with("office", limits.office())
                .with("promised", text(limits.promised()))
                .with("statutory", text(limits.statutory()))
                .with("extension", limits.extension() == 0 ? null : text(limits.added()))
                .with("grounds", grounds.isEmpty() ? null : grounds));
    }

    void paused(Pause pause) {
        transitions.add(of("clock-paused", pause).with("from", pause.from().toString()));
    }

    void resumed(Pause pause) {
        transitions.add(of("clock-resumed", pause));
    }

    /** Records that a pause reached its maximum length, which changes no deadline. */
    void lapsed(Pause pause) {
        transitions.add(of("clock-lapsed", pause));
    }

    void extended(Limits limits) {
        transitions.add(transitions.of("clock-extended").with("extension", text(limits.added())));
    }

    void escalated(Limit limit, Instant due) {
        transitions.add(
                transitions.of("clock-escalated").with("limit", limit.name()).with("due", due.toString()));
    }

    /** Records the deadlines that result from the earlier events, and the calendar used. */
    void dates(Dates dates, Counting.Excerpt excerpt) {
        transitions.add(telling(transitions.deadlinesOf(dates.promised(), dates.statutory()), excerpt));
    }

    static Transition telling(Transition transition, Counting.Excerpt excerpt) {
        Map<String, Object> calendar = new TreeMap<>();
        excerpt.years().forEach((year, hash) -> calendar.put(year.toString(), hash));
        return transition
                .with("calendar", calendar)
                .with("off", texts(excerpt.off()))
                .with("work", texts(excerpt.work()));
    }

    private Transition of(String type, Pause pause) {
        return transitions
                .of(type)
                .with("ground", pause.ground().name())
                .with("until", pause.until().toString());
    }

    private static String text(Limits.Days days) {
        return days.count() + " " + days.kind();
    }

    /** Returns null for an empty list, which omits the member. */
    private static List<String> texts(List<LocalDate> days) {
        return days.isEmpty() ? null : days.stream().map(LocalDate::toString).toList();
    }
}

package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.reevaluation.RecordedTransition;
import org.chancery.engine.reevaluation.StepEffect;

/**
 * The legal clock of a simulation, recalculated with the office's calendar. Pauses and extensions keep their recorded
 * times.
 */
final class BacktestSlaClock {

    /** @param closed when the next clock started; empty for the last */
    record ClockRun(StepEffect.DeadlinesSet dates, Optional<Instant> closed) {}

    final List<ClockRun> runs = new ArrayList<>();

    private final Optional<BusinessCalendar> calendar;
    private final List<Pause> pauses = new ArrayList<>();
    private Optional<StepEffect.ClockStarted> limits = Optional.empty();
    private Instant from = Instant.EPOCH;

    BacktestSlaClock(Optional<BusinessCalendar> calendar) {
        this.calendar = calendar;
    }

    boolean isStarted() {
        return limits.isPresent();
    }

    StepEffect.DeadlinesSet start(StepEffect.ClockStarted started, Instant now) {
        limits = Optional.of(started);
        from = now;
        pauses.clear();
        return startWithDates(calculateDeadlines(started), now);
    }

    StepEffect.DeadlinesSet startWithDates(StepEffect.DeadlinesSet dates, Instant now) {
        if (!runs.isEmpty()) {
            runs.add(new ClockRun(runs.removeLast().dates(), Optional.of(now)));
        }
        runs.add(new ClockRun(dates, Optional.empty()));
        return dates;
    }

    /** @param event a pause, resumption or extension */
    StepEffect.DeadlinesSet apply(RecordedTransition event) {
        StepEffect.ClockStarted running = limits.orElseThrow(BacktestSlaClock::cannotCalculate);
        if (running.policy()
                .filter(policy -> !allows(policy, event))
                .isPresent()) { // the engine would have rejected it
            return runs.getLast().dates();
        }
        if (event.type().equals("clock-extended")) {
            SlaPolicy.Days statutory = running.statutory();
            int days = Math.min(
                    statutory.count()
                            + running.policy()
                                    .map(SlaPolicy::extension)
                                    .orElse(RecordedCase.parseDays(event, "extension")
                                            .count()),
                    SlaPolicy.MAX_DAYS);
            limits = Optional.of(new StepEffect.ClockStarted(
                    running.promised(), new SlaPolicy.Days(days, statutory.kind()), running.policy()));
        } else {
            if (event.type().equals("clock-resumed") && pauses.isEmpty()) {
                throw cannotCalculate();
            }
            Instant since = event.type().equals("clock-resumed")
                    ? pauses.removeLast().from()
                    : Instant.parse(event.text("from"));
            SlaPolicy.PauseReason reason = SlaPolicy.PauseReason.valueOf(event.text("ground"));
            Instant recorded = Instant.parse(event.text("until"));
            Instant until = running.policy()
                    .map(policy -> deadline(since, policy.grounds().get(reason), List.of()))
                    .filter(limit -> event.type().equals("clock-paused") || limit.isBefore(recorded))
                    .orElse(recorded);
            pauses.add(new Pause(reason, since, until));
        }
        runs.set(runs.size() - 1, new ClockRun(calculateDeadlines(limits.get()), Optional.empty()));
        return runs.getLast().dates();
    }

    private static boolean allows(SlaPolicy policy, RecordedTransition event) {
        return event.type().equals("clock-extended")
                ? policy.extension() > 0
                : policy.grounds().containsKey(SlaPolicy.PauseReason.valueOf(event.text("ground")));
    }

    private StepEffect.DeadlinesSet calculateDeadlines(StepEffect.ClockStarted days) {
        Instant statutory = deadline(from, days.statutory(), pauses);
        Instant promised = deadline(from, days.promised(), pauses);
        return new StepEffect.DeadlinesSet(promised.isAfter(statutory) ? statutory : promised, statutory);
    }

    private Instant deadline(Instant start, SlaPolicy.Days period, List<Pause> excluded) {
        try {
            return calendar.orElseThrow(BacktestSlaClock::cannotCalculate).deadline(start, period, excluded);
        } catch (EngineException.NotPermitted noCalendar) {
            throw cannotCalculate();
        }
    }

    private static UndecidedException cannotCalculate() {
        return new UndecidedException(Reason.CLOCK, "");
    }
}

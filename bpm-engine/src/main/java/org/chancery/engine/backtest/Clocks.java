package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.Counting;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits;

/**
 * The legal clock of a simulation, recalculated with the office's calendar. Pauses and extensions keep their recorded
 * times.
 */
final class Clocks {

    /** @param closed when the next clock started; empty for the last */
    record Ran(Effect.Dated dates, Optional<Instant> closed) {}

    final List<Ran> ran = new ArrayList<>();

    private final Optional<Counting> counting;
    private final List<Pause> pauses = new ArrayList<>();
    private Optional<Effect.ClockStarted> limits = Optional.empty();
    private Instant from = Instant.EPOCH;

    Clocks(Optional<Counting> counting) {
        this.counting = counting;
    }

    Effect.Dated start(Effect.ClockStarted started, Instant now) {
        limits = Optional.of(started);
        from = now;
        pauses.clear();
        return begin(count(started), now);
    }

    Effect.Dated begin(Effect.Dated dates, Instant now) {
        if (!ran.isEmpty()) {
            ran.add(new Ran(ran.removeLast().dates(), Optional.of(now)));
        }
        ran.add(new Ran(dates, Optional.empty()));
        return dates;
    }

    /** @param act a pause, resumption or extension */
    Effect.Dated apply(Told act) {
        Effect.ClockStarted running = limits.orElseThrow(Clocks::uncounted);
        if (!running.movable()) { // the engine would have rejected it
            return ran.getLast().dates();
        }
        if (act.type().equals("clock-extended")) {
            Limits.Days statutory = running.statutory();
            int days = Math.min(statutory.count() + Past.days(act, "extension").count(), Limits.MOST_DAYS);
            limits = Optional.of(
                    new Effect.ClockStarted(running.promised(), new Limits.Days(days, statutory.kind()), true));
        } else {
            if (act.type().equals("clock-resumed") && pauses.isEmpty()) {
                throw uncounted();
            }
            Instant since =
                    act.type().equals("clock-resumed") ? pauses.removeLast().from() : Instant.parse(act.text("from"));
            pauses.add(new Pause(Limits.Ground.valueOf(act.text("ground")), since, Instant.parse(act.text("until"))));
        }
        ran.set(ran.size() - 1, new Ran(count(limits.get()), Optional.empty()));
        return ran.getLast().dates();
    }

    private Effect.Dated count(Effect.ClockStarted days) {
        try {
            Counting office = counting.orElseThrow(Clocks::uncounted);
            Instant statutory = office.end(from, days.statutory(), pauses);
            Instant promised = office.end(from, days.promised(), pauses);
            return new Effect.Dated(promised.isAfter(statutory) ? statutory : promised, statutory);
        } catch (EngineException.NotPermitted noCalendar) {
            throw uncounted();
        }
    }

    private static Undecided uncounted() {
        return new Undecided(Reason.CLOCK, "");
    }
}

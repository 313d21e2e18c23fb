package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.chancery.engine.api.workbench.BacktestService.Reason;

/** The clock and event queue of a simulation. */
final class BacktestEventScheduler {

    /** Sorts timers after recorded events with the same timestamp. */
    static final long LAST = Long.MAX_VALUE;

    private static final Duration MAX_SIMULATED_TIME = Duration.ofDays(36_525);

    /** @param dateVariable the variable that supplies its date; empty if none */
    private record ScheduledAction(
            Instant at, long leaf, int sequence, String dateVariable, BacktestToken token, Runnable action) {}

    private final Deque<ScheduledAction> immediate = new ArrayDeque<>();
    private final PriorityQueue<ScheduledAction> scheduled =
            new PriorityQueue<>(Comparator.comparing(ScheduledAction::at)
                    .thenComparingLong(ScheduledAction::leaf)
                    .thenComparingInt(ScheduledAction::sequence));
    private final Instant cutoff;
    private Instant now;
    private int sequence;

    BacktestEventScheduler(Instant start) {
        now = start;
        cutoff = start.plus(MAX_SIMULATED_TIME);
    }

    Instant now() {
        return now;
    }

    /** Schedules an action ahead of all others, because the engine executes paths depth-first. */
    void scheduleFirst(BacktestToken token, Runnable action) {
        immediate.push(new ScheduledAction(now, 0, 0, "", token, action));
    }

    /** @param leaf orders simultaneous events as they were recorded */
    void scheduleAt(Instant at, long leaf, BacktestToken token, Runnable action) {
        scheduled.add(new ScheduledAction(at, leaf, sequence++, "", token, action));
    }

    void scheduleTimer(Instant at, String dateVariable, BacktestToken token, Runnable action) {
        scheduled.add(new ScheduledAction(at, LAST, sequence++, dateVariable, token, action));
    }

    /** Reschedules the timers that are bound to a legal clock deadline. */
    void reschedule(String variable, Instant to) {
        List<ScheduledAction> following = scheduled.stream()
                .filter(due -> due.dateVariable().equals(variable))
                .toList();
        scheduled.removeAll(following);
        following.forEach(due -> scheduleTimer(to, variable, due.token(), due.action()));
    }

    /** @return false if no immediate action is left */
    boolean runImmediate() {
        ScheduledAction next = immediate.poll();
        if (next != null && !next.token().isRemoved()) {
            next.action().run();
        }
        return next != null;
    }

    /** @return false if no event is left up to the horizon */
    boolean advance(Optional<Instant> horizon) {
        ScheduledAction next = scheduled.poll();
        while (next != null && next.token().isRemoved()) {
            next = scheduled.poll();
        }
        if (next == null || horizon.filter(next.at()::isAfter).isPresent()) {
            return false;
        }
        if (next.at().isAfter(cutoff)) {
            throw new UndecidedException(Reason.STUCK, next.token().node.id());
        }
        now = next.at().isAfter(now) ? next.at() : now;
        next.action().run();
        return true;
    }
}

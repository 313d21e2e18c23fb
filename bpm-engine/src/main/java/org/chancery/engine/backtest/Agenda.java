package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.chancery.engine.Backtests.Reason;

/** The clock and event queue of a simulation. */
final class Agenda {

    /** Sorts timers after recorded events with the same timestamp. */
    static final long LAST = Long.MAX_VALUE;

    private static final Duration A_CENTURY = Duration.ofDays(36_525);

    /** @param follows the variable that supplies its date; empty if none */
    private record Due(Instant at, long leaf, int entered, String follows, Token of, Runnable act) {}

    private final Deque<Due> atOnce = new ArrayDeque<>();
    private final PriorityQueue<Due> later = new PriorityQueue<>(
            Comparator.comparing(Due::at).thenComparingLong(Due::leaf).thenComparingInt(Due::entered));
    private final Instant never;
    private Instant now;
    private int entered;

    Agenda(Instant start) {
        now = start;
        never = start.plus(A_CENTURY);
    }

    Instant now() {
        return now;
    }

    /** Schedules an action ahead of all others, because the engine executes paths depth-first. */
    void first(Token of, Runnable act) {
        atOnce.push(new Due(now, 0, 0, "", of, act));
    }

    /** @param leaf orders simultaneous events as they were recorded */
    void at(Instant at, long leaf, Token of, Runnable act) {
        later.add(new Due(at, leaf, entered++, "", of, act));
    }

    void timer(Instant at, String follows, Token of, Runnable act) {
        later.add(new Due(at, LAST, entered++, follows, of, act));
    }

    /** Reschedules the timers that are bound to a legal clock deadline. */
    void move(String variable, Instant to) {
        List<Due> following =
                later.stream().filter(due -> due.follows().equals(variable)).toList();
        later.removeAll(following);
        following.forEach(due -> timer(to, variable, due.of(), due.act()));
    }

    /** @return false if no immediate action is left */
    boolean stepAtOnce() {
        Due next = atOnce.poll();
        if (next != null && !next.of().isGone()) {
            next.act().run();
        }
        return next != null;
    }

    /** @return false if no event is left up to the horizon */
    boolean advance(Optional<Instant> horizon) {
        Due next = later.poll();
        while (next != null && next.of().isGone()) {
            next = later.poll();
        }
        if (next == null || horizon.filter(next.at()::isAfter).isPresent()) {
            return false;
        }
        if (next.at().isAfter(never)) {
            throw new Undecided(Reason.STUCK, next.of().node.id());
        }
        now = next.at().isAfter(now) ? next.at() : now;
        next.act().run();
        return true;
    }
}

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

/** The time of a trial, and what its tokens wait for. */
final class Agenda {

    /** Within a moment, timers come after what the records tell. */
    static final long LAST = Long.MAX_VALUE;

    private static final Duration A_CENTURY = Duration.ofDays(36_525);

    /** @param follows the variable whose date it is, or empty */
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

    /** Before all else: the engine follows one way as far as it leads, and then the next. */
    void first(Token of, Runnable act) {
        atOnce.push(new Due(now, 0, 0, "", of, act));
    }

    /** @param leaf orders what comes at the same moment as the records did */
    void at(Instant at, long leaf, Token of, Runnable act) {
        later.add(new Due(at, leaf, entered++, "", of, act));
    }

    void timer(Instant at, String follows, Token of, Runnable act) {
        later.add(new Due(at, LAST, entered++, follows, of, act));
    }

    /** Timers on a date of the legal clock move with it. */
    void move(String variable, Instant to) {
        List<Due> following =
                later.stream().filter(due -> due.follows().equals(variable)).toList();
        later.removeAll(following);
        following.forEach(due -> timer(to, variable, due.of(), due.act()));
    }

    /** @return false if nothing is left that takes no time */
    boolean stepAtOnce() {
        Due next = atOnce.poll();
        if (next != null && !next.of().isGone()) {
            next.act().run();
        }
        return next != null;
    }

    /** @return false if nothing more comes up to the horizon */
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

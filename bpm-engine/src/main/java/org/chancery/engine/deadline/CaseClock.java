package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Counting;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.Limits;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.deadline.ClockTable.Kept;
import org.chancery.engine.gate.VersionInForce;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A case's legal clock, locked for the current transaction. Updates its rows, record and process together. */
public final class CaseClock {

    private final Connection connection;
    private final ClockTable table;
    private final ClockRecord record;
    private final String number;
    private final String rootId;
    private final Instant now;
    private final Optional<Kept> kept;

    /** @param rootId the case's root process instance */
    public CaseClock(Connection connection, String number, String rootId, Instant now) {
        this.connection = connection;
        this.table = new ClockTable(connection);
        this.record = new ClockRecord(new CaseTransitions(connection, rootId));
        this.number = number;
        this.rootId = rootId;
        this.now = now.truncatedTo(ChronoUnit.MILLIS);
        table.lock(number);
        this.kept = table.of(number);
    }

    Optional<Kept> kept() {
        return kept;
    }

    Instant now() {
        return now;
    }

    /**
     * Starts the clock, closing any previous one.
     *
     * @return whether its deadlines depend on an unconfirmed calendar
     */
    public boolean start(Limits limits, Counting counting) {
        Course course = Course.started(limits, now);
        noteIfLate();
        record.started(course, counting);
        return keep(course, counting).provisional();
    }

    /** Sets fixed deadlines on a case without a clock. */
    public void set(Instant promised, Instant statutory) {
        if (kept.flatMap(Kept::course).isPresent()) {
            throw new IllegalStateException("cannot set fixed deadlines on a case that has a clock");
        }
        new CaseTable(connection).deadlines(number, promised, statutory);
        record.transitions().deadlines(promised, statutory);
    }

    /** Closes the clock and any active pause when the case ends. */
    public void close() {
        if (kept.isEmpty() ) {
            return;
        }
        noteIfLate();
        kept.get().course().ifPresent(course -> {
            if (course.open()) {
                Instant end =
                        course.isPaused(now) ? now : course.pauses().getLast().until();
                table.put(number, course.resumed(end), kept.get().dates(), false);
            }
            table.rest(number);
        });
    }

    private void noteIfLate() {
        if (kept.filter(before -> before.dates().isLate(now)).isPresent()) {
            table.closedLate(number, now);
        }
    }

    void pause(Limits.Ground ground, Counting counting) {
        Course course = course();
        Pause pause = new Pause(
                ground, now, counting.end(now, course.limits().grounds().get(ground), List.of()));
        record.paused(pause);
        keep(course.paused(pause), counting);
    }

    void resume(Counting counting) {
        Course resumed = course().resumed(now);
        record.resumed(resumed.pauses().getLast());
        keep(resumed, counting);
    }

    void extend(Counting counting) {
        record.extended(course().limits());
        keep(course().lengthened(), counting);
    }

    /**
     * Records expired pauses and limits. The row tracks what was recorded, so no leader repeats it.
     *
     * @return whether a pause has expired
     */
    boolean catchUp() {
        if (kept.orElseThrow().ended().isPresent()) {
            table.rest(number);
            return false;
        }
        Dates dates = kept.get().dates();
        Course course = course();
        if (course.open() && !course.isPaused(now)) {
            record.lapsed(course.pauses().getLast());
            course = course.resumed(course.pauses().getLast().until());
        }
        for (Limit limit : Limit.values()) {
            if (now.isAfter(dates.of(limit)) && !course.escalated().containsKey(limit)) {
                record.escalated(limit, dates.of(limit));
                course = course.escalated(limit, now);
            }
        }
        if (!course.equals(course())) {
            table.put(number, course, dates, false);
        }
        return course().open() && !course.open();
    }

    private Course course() {
        return kept.flatMap(Kept::course).orElseThrow();
    }

    private record Counted(Dates dates, Counting.Excerpt calendar) {}

    private static Counted count(Course course, Counting counting) {
        Instant statutory = counting.end(course.from(), course.statutory(), course.pauses());
        Instant promised = counting.end(course.from(), course.limits().promised(), course.pauses());
        if (promised.isAfter(statutory)) { // possible around holidays if the limits use different kinds of day
            promised = statutory;
        }
        Counting.Excerpt calendar = counting.calendar(course.from(), statutory);
        Instant atRisk =
                counting.lastDays(course.from(), promised, course.limits().warning());
        return new Counted(new Dates(promised, statutory, Optional.of(atRisk), calendar.provisional()), calendar);
    }

    private Dates keep(Course course, Counting counting) {
        Counted counted = count(course, counting);
        table.put(number, course, counted.dates(), kept.flatMap(Kept::course).isEmpty());
        record.dates(counted.dates(), counted.calendar());
        Followers.follow(process(), counted.dates());
        return counted.dates();
    }

    private ExecutionEntity process() {
        return Context.getCommandContext().getExecutionManager().findExecutionById(rootId);
    }
}

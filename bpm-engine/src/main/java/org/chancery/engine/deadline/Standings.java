package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Counting;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.Limits.Days;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.deadline.ClockTable.Kept;

/** Computes the deadline status of cases at a given time. */
record Standings(Connection connection, Optional<Counting> counting, Instant now) {

    Optional<Standing> of(Actor actor, CaseFile file) {
        return new ClockTable(connection).of(file.number()).map(kept -> {
            Dates dates = kept.dates();
            Instant at = kept.ended().orElse(now);
            Optional<Course> course = kept.course();
            return new Standing(
                    state(kept),
                    dates.promised(),
                    dates.statutory(),
                    at.isAfter(dates.promised()),
                    at.isAfter(dates.statutory()),
                    course.filter(running -> kept.ended().isEmpty()).flatMap(running -> left(running, dates)),
                    course.map(Course::limits),
                    course.map(Course::pauses).orElse(List.of()),
                    course.filter(Course::extended).isPresent(),
                    dates.provisional(),
                    course.map(Course::escalated).orElse(Map.of()),
                    ClockRights.of(connection, actor, file, Optional.of(kept), now)
                            .powers());
        });
    }

    private State state(Kept kept) {
        Dates dates = kept.dates();
        if (kept.ended().isPresent()) {
            return kept.closedLate().isPresent() || dates.isLate(kept.ended().get()) ? State.CLOSED_LATE : State.CLOSED;
        }
        if (kept.course().filter(course -> course.isPaused(now)).isPresent()) {
            return State.PAUSED;
        }
        if (dates.isLate(now)) {
            return State.LATE;
        }
        return dates.atRisk().filter(from -> !now.isBefore(from)).isPresent() ? State.AT_RISK : State.ON_TIME;
    }

    private Optional<Days> left(Course course, Dates dates) {
        if (counting.isEmpty() || now.isAfter(dates.statutory())) {
            return Optional.empty();
        }
        boolean promise = !now.isAfter(dates.promised()) && dates.promised().isBefore(dates.statutory());
        Days limit = promise ? course.limits().promised() : course.statutory();
        int left = counting.get().left(course.from(), limit, course.pauses(), now);
        return left == 0 ? Optional.empty() : Optional.of(new Days(left, limit.kind()));
    }
}

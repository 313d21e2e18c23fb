package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Deadlines.Powers;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Limits;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.deadline.ClockTable.Kept;
import org.chancery.engine.task.Standing;

/**
 * Authorises a user's actions on a clock; each check returns an error, or empty if allowed. The UI and the engine both
 * use it, so the UI offers exactly the allowed actions.
 *
 * @param groups the groups in which the user's position lets them work on this case
 * @param applicant person id
 */
record ClockRights(Actor actor, Set<String> groups, String applicant, Optional<Kept> kept, Instant now) {

    static ClockRights of(Connection connection, Actor actor, CaseFile file, Optional<Kept> kept, Instant now) {
        Seat seat = Standing.of(actor).own();
        Set<String> groups = seat.covers(file, new CaseTable(connection)) ? seat.groups() : Set.of();
        return new ClockRights(actor, groups, file.applicant(), kept, now);
    }

    Powers powers() {
        List<Limits.Ground> grounds = kept.flatMap(Kept::course).stream()
                .flatMap(course -> course.unusedGrounds().stream())
                .toList();
        return new Powers(
                againstPausing().isEmpty() ? grounds : List.of(),
                againstResuming().isEmpty(),
                againstExtending().isEmpty());
    }

    Optional<EngineException> againstPausing(Limits.Ground ground) {
        return againstPausing()
                .or(() -> unless(ground != null && course().limits().grounds().containsKey(ground), "clock.ground"))
                .or(() -> unless(course().unusedGrounds().contains(ground), "clock.ground-used"));
    }

    private Optional<EngineException> againstPausing() {
        return againstAny()
                .or(() -> done(course().isPaused(now), "clock.paused"))
                .or(this::over);
    }

    Optional<EngineException> againstResuming() {
        return againstAny().or(() -> done(!course().isPaused(now), "clock.running"));
    }

    Optional<EngineException> againstExtending() {
        return againstAny()
                .or(() -> unless(actor.is(Role.SUPERVISOR), "clock.supervisors-extend"))
                .or(() -> unless(course().limits().extension() > 0, "clock.no-extension"))
                .or(() -> done(course().extended(), "clock.extended"))
                .or(this::over);
    }

    private Optional<EngineException> againstAny() {
        if (kept.flatMap(Kept::course).isEmpty() || kept.get().ended().isPresent()) {
            return unless(false, "clock.none");
        }
        String office = course().limits().office();
        boolean works = actor.is(Role.CLERK) || actor.is(Role.SUPERVISOR);
        return works && groups.contains(office)
                ? unless(!actor.personId().equals(applicant), "clock.own-case")
                : Optional.of(new NotPermitted("clock.other-office", Map.of("group", office)));
    }

    /** An expired statutory limit cannot be paused or extended. */
    private Optional<EngineException> over() {
        return unless(!now.isAfter(kept.orElseThrow().dates().statutory()), "clock.over");
    }

    private Course course() {
        return kept.flatMap(Kept::course).orElseThrow();
    }

    private static Optional<EngineException> unless(boolean allowed, String code) {
        return allowed ? Optional.empty() : Optional.of(new NotPermitted(code, Map.of()));
    }

    private static Optional<EngineException> done(boolean already, String code) {
        return already ? Optional.of(new AlreadyDone(code, Map.of())) : Optional.empty();
    }
}

package org.chancery.features.appointments;

import static org.chancery.engine.api.Actor.Role.APPLICANT;
import static org.chancery.engine.api.Actor.Role.CLERK;
import static org.chancery.engine.api.Actor.Role.SUPERVISOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;

/**
 * Manages visits to {@linkplain Office offices} (预约办事), for a case or at the counter without one. All offices and
 * visits are in the main shard, and so are the cases that have a visit. A slot never gets more visits than its
 * capacity. A visit has no personal data but the visitor's pseudonym. Thread-safe.
 */
public interface AppointmentService {

    /** How many upcoming visits one person may have, in all offices together. */
    int MAX_UPCOMING = 3;

    /** Returns all offices, ordered by id. */
    @Permission(PUBLIC)
    List<Office> offices();

    /** Returns the offices that the steps of a service's latest version name. */
    @Permission(PUBLIC)
    List<Office> officesOf(String service);

    /**
     * Returns the start of each slot that can be booked now, in order. It needs an account, so that an anonymous reader
     * cannot watch slots fill.
     */
    @Permission(roles = APPLICANT)
    List<Instant> freeSlots(Actor actor, String office);

    /**
     * Books a counter visit.
     *
     * @return the visit's id
     * @throws EngineException.NotPermitted if the slot is not {@linkplain #freeSlots free}, the office takes no counter
     *     visits, or the user has too many visits or has booked too often
     * @throws EngineException.AlreadyDone if the user has an upcoming counter visit at this office
     */
    @Permission(value = SELF, roles = APPLICANT)
    @Command("appointments.book")
    String book(Actor actor, String office, Instant start);

    /**
     * Like {@link #book}, for the visit that a case {@linkplain CaseVisit#canBook offers} its applicant. If the case
     * waits for the booking, it continues in the same transaction.
     */
    @Permission(value = OBJECT, roles = APPLICANT)
    @Command("appointments.book-for-case")
    @AllowsAgents
    String bookForCase(Actor actor, @RouteByCase String caseNumber, Instant start);

    /**
     * Moves one of the user's visits within its office. If that fails, the visit keeps its slot.
     *
     * @throws EngineException.NotPermitted if the slot is not free, or the visit is not {@link Visit#changeable}
     */
    @Permission(SELF)
    @Command("appointments.move")
    void move(Actor actor, String visit, Instant start);

    /** Cancels one of the user's {@linkplain Visit#changeable changeable} visits, and frees its slot. */
    @Permission(SELF)
    @Command("appointments.cancel")
    void cancel(Actor actor, String visit);

    /** Returns the user's upcoming visits in order of time, and then up to 20 others, the latest first. */
    @Permission(SELF)
    List<Visit> list(Actor actor);

    /** Returns empty unless the case is open, has offered a visit, and the user may open it. */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<CaseVisit> findForCase(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns a day's visits that are not cancelled, in order of time.
     *
     * @throws EngineException.NotPermitted unless the user works in the office's department
     */
    @Permission(
            value = OBJECT,
            roles = {CLERK, SUPERVISOR})
    List<DayEntry> listDay(Actor clerk, String office, LocalDate day);

    /**
     * Records what became of a visit. That frees no slot, changes no case, and costs the visitor nothing.
     *
     * @param outcome one of the visit's {@link DayEntry#outcomes}
     * @throws EngineException.NotPermitted if it is not, or the user does not work in the office's department
     */
    @Permission(
            value = OBJECT,
            roles = {CLERK, SUPERVISOR})
    @Command("appointments.mark")
    void mark(Actor clerk, String visit, State outcome);

    enum State {
        BOOKED,
        CANCELLED,
        SERVED,
        MISSED
    }

    /**
     * @param code four digits by which the visitor and the clerk refer to it
     * @param upcoming whether it is booked and has not ended
     * @param changeable whether it is booked and has not begun
     */
    record Visit(
            String id,
            String code,
            Office office,
            Optional<String> caseNumber,
            Instant start,
            State state,
            boolean upcoming,
            boolean changeable) {}

    /**
     * @param visit the latest one that was booked for the offer
     * @param required whether the case's step demands a booking; if not, the applicant may walk in
     * @param own whether the user is the applicant
     * @param canBook whether the user may book now
     */
    record CaseVisit(Office office, Optional<Visit> visit, boolean required, boolean own, boolean canBook) {}

    /**
     * @param visitor their person id, on the day of the visit only
     * @param outcomes what this clerk may record now: {@code SERVED} from the day of the visit, also for a latecomer,
     *     and {@code MISSED} once the slot has ended. Nothing for their own visit.
     */
    record DayEntry(Visit visit, Optional<String> visitor, List<State> outcomes) {}
}

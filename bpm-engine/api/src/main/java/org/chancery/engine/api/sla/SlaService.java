package org.chancery.engine.api.sla;

import static org.chancery.engine.api.Actor.Role.SUPERVISOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.cases.CaseService;

/**
 * Manages the legal clock of cases: time limits, permitted pauses and overdue cases. A service
 * {@linkplain ServiceTaskHandler.Context#startClock starts} the clock. While it is paused, the due dates assume that
 * the pause runs to its maximum length.
 */
public interface SlaService {

    /** Upper limit for counting and paging a list, and for counting a queue. */
    int MAX_RESULTS = 1000;

    /**
     * Returns the case's deadline status, which is the same for all viewers; empty if it has no deadline.
     *
     * @throws EngineException.NotFound if the case is not visible to the user
     */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<SlaStatus> status(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns what the case is waiting for; empty once it has ended.
     *
     * @throws EngineException.NotFound if the case is not visible to the user
     */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<WaitState> waitState(Actor actor, @RouteByCase String caseNumber);

    /**
     * Pauses the clock until it is resumed or the maximum time for the reason elapses. Restricted to clerks and
     * supervisors of the responsible office, except on their own cases.
     *
     * @throws EngineException.NotPermitted if the service does not allow the reason, the reason was already used, or
     *     the statutory limit has expired
     * @throws EngineException.AlreadyDone if the clock is already paused
     */
    @Permission(OBJECT)
    @Command("sla.pause")
    void pause(Actor actor, @RouteByCase String caseNumber, SlaPolicy.PauseReason reason);

    /**
     * Resumes the clock. Requires the same permission as pausing.
     *
     * @throws EngineException.AlreadyDone if the clock is running
     */
    @Permission(OBJECT)
    @Command("sla.resume")
    void resume(Actor actor, @RouteByCase String caseNumber);

    /**
     * Extends an unexpired statutory limit by the days that the service allows. Restricted to supervisors of the
     * responsible office.
     *
     * @throws EngineException.AlreadyDone if it was already extended
     */
    @Permission(OBJECT)
    @Command("sla.extend")
    void extend(Actor actor, @RouteByCase String caseNumber);

    /**
     * Lists cases in the supervisor's jurisdictions in which their departments have or had a task, in the watchlist's
     * {@linkplain Watchlist#comparator order}.
     *
     * @throws EngineException.NotPermitted unless the actor is a supervisor
     */
    @Permission(value = OBJECT, roles = SUPERVISOR, denial = "clock.supervisors-only")
    Page list(Actor supervisor, Watchlist watchlist, int offset, int limit);

    enum State {
        ON_TIME,
        /** The warning period before the promised deadline has started. */
        AT_RISK,
        /** The promised or statutory limit has expired. */
        LATE,
        PAUSED,
        CLOSED,
        CLOSED_LATE
    }

    /** The two limits of a case. */
    enum Limit {
        PROMISED,
        STATUTORY
    }

    /** @param until when the pause ended or, if it is still active, when it expires */
    record Pause(SlaPolicy.PauseReason reason, Instant from, Instant until) {}

    /**
     * @param pastStatutory whether the statutory limit has expired, or had when the case was closed
     * @param remaining days remaining in the promised limit or, after that expires, the statutory one; empty if none
     *     remain or the case has only fixed dates
     * @param limits empty if the case has only fixed dates
     * @param pauses oldest first; if the case is paused, the last one is active
     * @param provisional whether the dates depend on an unconfirmed calendar
     * @param escalated when each expired limit was escalated to the supervisors
     */
    record SlaStatus(
            State state,
            Instant promised,
            Instant statutory,
            boolean pastPromise,
            boolean pastStatutory,
            Optional<SlaPolicy.Days> remaining,
            Optional<SlaPolicy> limits,
            List<Pause> pauses,
            boolean extended,
            boolean provisional,
            Map<Limit, Instant> escalated,
            AllowedActions allowedActions) {}

    /**
     * The actions currently available to the caller.
     *
     * @param pause the reasons for which they may pause the clock
     */
    record AllowedActions(List<SlaPolicy.PauseReason> pause, boolean resume, boolean extend) {}

    /**
     * The step at which a case is waiting. If there are several, the one furthest from completion.
     *
     * @param element diagram element id; empty unless it is a user task or an external task
     * @param group the responsible department; empty if none
     * @param ahead if queued, the number of more urgent unassigned tasks in this department and shard
     * @param others the number of other open tasks
     * @param due the task's due date
     * @param mine whether the caller is the applicant
     * @param template the task template that waits there, such as {@code awaitFinality}; empty for any other step,
     *     and {@link #REQUEST} if a staff task waits for the answer to a request
     */
    record WaitState(
            Reason reason,
            String definitionId,
            String element,
            String elementName,
            String group,
            int ahead,
            int others,
            Optional<Instant> due,
            boolean mine,
            String template) {

        public static final String REQUEST = "request";

        public enum Reason {
            /** A process operator has suspended the case. Its clock keeps running. */
            SUSPENDED,
            /** An automated step has failed. */
            STUCK,
            APPLICANT,
            /** Waiting for a party, who may not have joined yet. */
            PARTY,
            QUEUE,
            /** The task is assigned to a clerk. */
            IN_PROGRESS,
            /** Waiting for an automated step, an external worker, a message or a timer. */
            SYSTEM
        }
    }

    /** The case lists available to a supervisor. */
    enum Watchlist {
        AT_RISK,
        LATE,
        CLOSED_LATE;

        /** Sorts by earliest due date or, for closed cases, most recently closed; then oldest first. */
        public Comparator<WatchlistEntry> comparator() {
            Comparator<WatchlistEntry> byTime = Comparator.comparing(WatchlistEntry::since);
            return (this == CLOSED_LATE ? byTime.reversed() : byTime)
                    .thenComparing(entry -> entry.summary().started())
                    .thenComparing(entry -> entry.summary().number());
        }
    }

    /** @param since the promised deadline or, for a case closed late, its closing time */
    record WatchlistEntry(CaseService.Summary summary, SlaStatus status, Instant since) {}

    /** @param total size of the whole list, capped at {@link #MAX_RESULTS} */
    record Page(List<WatchlistEntry> cases, int total) {}
}

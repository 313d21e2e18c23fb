package org.chancery.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The legal clock of cases: limits, lawful pauses, and who is late. A service {@linkplain Work.Context#startClock starts}
 * it. While it is paused, a case's dates are those that hold if the pause lasts as long as it may.
 */
public interface Deadlines {

    /** A list is counted and paged, and a queue counted, up to so many. */
    int MOST = 1000;

    /**
     * How a case stands in time, the same for all who may see it; empty if it has no deadline.
     *
     * @throws EngineException.NotFound if this person may not know of the case
     */
    Optional<Standing> standing(Actor actor, String caseNumber);

    /**
     * What a case waits for; empty once it has ended.
     *
     * @throws EngineException.NotFound if this person may not know of the case
     */
    Optional<Waiting> waiting(Actor actor, String caseNumber);

    /**
     * Stops the clock until it is resumed, or the longest time of this ground is over. For clerks and supervisors of
     * the office that answers for the case, unless it is their own.
     *
     * @throws EngineException.NotPermitted if the service does not know the ground, it was used before, or the
     *     statutory limit is over
     * @throws EngineException.AlreadyDone if it is paused
     */
    @Changes
    void pause(Actor actor, String caseNumber, Limits.Ground ground);

    /**
     * For those who may pause.
     *
     * @throws EngineException.AlreadyDone if it runs
     */
    @Changes
    void resume(Actor actor, String caseNumber);

    /**
     * Adds to the statutory limit what the service allows, before it is over. For supervisors of that office.
     *
     * @throws EngineException.AlreadyDone if it was extended before
     */
    @Changes
    void extend(Actor actor, String caseNumber);

    /**
     * Cases of a supervisor's jurisdictions in which their departments have or had a task, in the {@linkplain
     * Watch#order order} of the list.
     *
     * @throws EngineException.NotPermitted for all but supervisors
     */
    Page list(Actor supervisor, Watch watch, int offset, int limit);

    enum State {
        ON_TIME,
        /** The last promised days have begun. */
        AT_RISK,
        /** The promised or the statutory limit is over. */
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

    /** @param until when it ended; while it lasts, when it ends by itself */
    record Pause(Limits.Ground ground, Instant from, Instant until) {}

    /**
     * @param pastLaw whether the statutory limit is over, or was when the case was closed
     * @param left of the promised limit, or once that is over of the statutory one; empty if none are left, or the case
     *     has dates alone
     * @param limits empty if the case has dates alone, which nothing moves
     * @param pauses oldest first; of a paused case the last one lasts
     * @param provisional whether the dates rest on a calendar that is still to be confirmed
     * @param escalated when it was recorded for the supervisors that a limit is over
     */
    record Standing(
            State state,
            Instant promised,
            Instant statutory,
            boolean pastPromise,
            boolean pastLaw,
            Optional<Limits.Days> left,
            Optional<Limits> limits,
            List<Pause> pauses,
            boolean extended,
            boolean provisional,
            Map<Limit, Instant> escalated,
            Powers powers) {}

    /**
     * What whoever asked may do now.
     *
     * @param pause on which grounds
     */
    record Powers(List<Limits.Ground> pause, boolean resume, boolean extend) {}

    /**
     * The step that a case waits at; of several the one that is furthest from being done.
     *
     * @param element id in the diagram; empty if it is no step of a person or a worker
     * @param group the department whose step it is; empty if it is none's
     * @param ahead in a queue: tasks of this department and shard that nobody holds and that are more urgent
     * @param others how many more tasks are open
     * @param due of the task
     * @param mine whether whoever asked is the case's applicant
     */
    record Waiting(
            Reason reason,
            String definitionId,
            String element,
            String elementName,
            String group,
            int ahead,
            int others,
            Optional<Instant> due,
            boolean mine) {

        public enum Reason {
            /** A process operator has suspended the case; its clock runs on. */
            SUSPENDED,
            /** A step that runs by itself has failed. */
            STUCK,
            APPLICANT,
            QUEUE,
            /** A clerk holds the task. */
            IN_HAND,
            /** A step that runs by itself, a worker outside, a message or a date. */
            SYSTEM
        }
    }

    /** The lists of a supervisor. */
    enum Watch {
        AT_RISK,
        LATE,
        CLOSED_LATE;

        /** What is due first comes first; of closed cases what was closed last. Then the oldest. */
        public Comparator<Watched> order() {
            Comparator<Watched> byTime = Comparator.comparing(Watched::since);
            return (this == CLOSED_LATE ? byTime.reversed() : byTime)
                    .thenComparing(watched -> watched.summary().started())
                    .thenComparing(watched -> watched.summary().number());
        }
    }

    /** @param since the promised end; in the list of closed cases, when it was closed late */
    record Watched(Cases.Summary summary, Standing standing, Instant since) {}

    /** @param total in the whole list, {@link #MOST} at most */
    record Page(List<Watched> cases, int total) {}
}

package org.chancery.features.reports.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.cases.CaseService;

/**
 * The history of an ended case, derived from its records, without values or people. A called process appears as one
 * step.
 *
 * @param pseudonym the case's identifier in the records
 * @param shard the shard whose ledger holds the records
 * @param outcome the last recorded status
 * @param activityRuns the activity instances, in start order
 * @param events in ledger order; timestamps never decrease
 * @param flows ids of the sequence flows taken
 */
public record CaseHistory(
        String pseudonym,
        String shard,
        CaseService.Status outcome,
        Instant started,
        Instant ended,
        List<ActivityRun> activityRuns,
        List<Event> events,
        Set<String> flows) {

    /** The type of a step. Gateways are not steps. */
    public enum Kind {
        /** A user task. */
        TASK,
        /** An automated task or a call activity. */
        AUTOMATIC,
        SUBPROCESS,
        EVENT
    }

    /**
     * @param name the name in the diagram; may be empty
     * @param departments the task's candidate groups
     */
    public record Step(String element, String name, Kind kind, List<String> departments, Optional<Duration> target) {}

    /**
     * An activity instance.
     *
     * @param iteration 1 when the case first reaches the step; instances of a multi-instance activity all count as the
     *     first
     * @param waiting the time it spent as an unassigned task
     * @param critical whether it is on the critical path: its end triggered a critical activity instance or the end of
     *     the case
     */
    public record ActivityRun(
            Step step,
            int iteration,
            Instant started,
            Duration duration,
            Duration waiting,
            boolean completed,
            boolean critical,
            List<DecisionEvaluation> decisions) {}

    /**
     * A decision evaluation.
     *
     * @param sha256 hash of the DMN file
     * @param rules ids of the matched rules; empty unless they are public in the record
     */
    public record DecisionEvaluation(String decision, String sha256, List<String> rules) {}

    /**
     * @param entry index of its record in the shard's ledger
     * @param activityRun index in {@link #activityRuns}
     */
    public record Event(long entry, Instant at, EventType type, int activityRun) {}

    /** An activity instance that starts and ends within one record and one second has only {@code COMPLETED}. */
    public enum EventType {
        BEGUN,
        /** Claimed by or assigned to a user. */
        CLAIMED,
        RELEASED,
        COMPLETED,
        CANCELLED
    }

    public Duration duration() {
        return Duration.between(started, ended);
    }
}

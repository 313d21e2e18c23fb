package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The history of an ended case, derived from its records, without values or people. A called process appears as one
 * step.
 *
 * @param pseudonym the case's identifier in the records
 * @param shard the shard whose ledger holds the records
 * @param outcome the last recorded status
 * @param visits the activity instances, in start order
 * @param events in ledger order; timestamps never decrease
 * @param flows ids of the sequence flows taken
 */
public record CaseHistory(
        String pseudonym,
        String shard,
        Cases.Status outcome,
        Instant begun,
        Instant ended,
        List<Visit> visits,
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
     * @param round 1 when the case first reaches the step; instances of a multi-instance activity all count as the
     *     first
     * @param waiting the time it spent as an unassigned task
     * @param critical whether it is on the critical path: its end triggered a critical activity instance or the end of
     *     the case
     */
    public record Visit(
            Step step,
            int round,
            Instant begun,
            Duration duration,
            Duration waiting,
            boolean completed,
            boolean critical,
            List<Ruling> rulings) {}

    /**
     * A decision evaluation.
     *
     * @param sha256 hash of the DMN file
     * @param rules ids of the matched rules; empty unless they are public in the record
     */
    public record Ruling(String decision, String sha256, List<String> rules) {}

    /**
     * @param entry index of its record in the shard's ledger
     * @param visit index in {@link #visits}
     */
    public record Event(long entry, Instant at, Act act, int visit) {}

    /** An activity instance that starts and ends within one record and one second has only {@code COMPLETED}. */
    public enum Act {
        BEGUN,
        /** Claimed by or assigned to a user. */
        CLAIMED,
        RELEASED,
        COMPLETED,
        CANCELLED
    }

    public Duration duration() {
        return Duration.between(begun, ended);
    }
}

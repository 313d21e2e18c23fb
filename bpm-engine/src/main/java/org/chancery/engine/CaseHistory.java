package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An ended case as its records tell it, without values and persons. A process that it called is one step of it.
 *
 * @param pseudonym as the records name it
 * @param shard whose ledger holds them
 * @param outcome the last status that they state
 * @param visits in the order of their beginnings
 * @param events in the ledger's order; their times never go back
 * @param flows ids of the sequence flows that it took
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

    /** Gateways are no steps. */
    public enum Kind {
        /** A person's. */
        TASK,
        /** A task of the system, or a call of another process. */
        AUTOMATIC,
        SUBPROCESS,
        EVENT
    }

    /**
     * @param name as the diagram has it; may be empty
     * @param departments the groups to which a task is offered
     */
    public record Step(String element, String name, Kind kind, List<String> departments, Optional<Duration> target) {}

    /**
     * @param round 1 the first time that the case came here; instances of one activity are all of the first
     * @param waiting the part of its duration in which it was a task that nobody held
     * @param critical whether the case's end waited for it: its end set off a visit that is critical, or the case's end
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
     * A decision that was evaluated.
     *
     * @param sha256 of its DMN file
     * @param rules ids of the rows that were hit; none unless the record tells them to everybody
     */
    public record Ruling(String decision, String sha256, List<String> rules) {}

    /**
     * @param entry index of its record in the shard's ledger
     * @param visit index in {@link #visits}
     */
    public record Event(long entry, Instant at, Act act, int visit) {}

    /** A visit that began and ended within one record and a second is only {@code COMPLETED}. */
    public enum Act {
        BEGUN,
        /** Claimed by somebody, or assigned to them. */
        CLAIMED,
        RELEASED,
        COMPLETED,
        CANCELLED
    }

    public Duration duration() {
        return Duration.between(begun, ended);
    }
}

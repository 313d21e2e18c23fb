package org.chancery.engine.inbox;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.Tasks;
import org.chancery.engine.identity.Duty;

/**
 * An open task in the in-memory index, with the values that lists show, filter and sort by. Contains no personal data.
 */
final class OpenTask {

    /**
     * Attributes shared by many tasks, so they are evaluated once per segment.
     *
     * @param filedFor the jurisdiction used for authorisation
     * @param jurisdiction the same or, for cases started before it was recorded, the value from the form
     */
    record Kind(
            Duty duty,
            String service,
            String caseDefinition,
            String element,
            Optional<String> filedFor,
            String jurisdiction) {}

    /** The due time, the time from which the case is at risk, and whether the task is paused or suspended. */
    record Times(Optional<Instant> due, Optional<Instant> atRisk, boolean paused, boolean suspended) {}

    final Tasks.Task task;
    final Optional<String> applicant;
    final int applicantHash;
    final Map<String, Value> values;

    /** The searchable public texts, normalised by {@link Search#plain}, one per line. */
    final String texts;

    /** See {@link PersonMarks}. Null until computed, which requires subject keys. */
    volatile int[] marks;

    private final Optional<Instant> due;

    // Primitives, because every count compares them for every task.
    private final long dueMillis;
    private final long atRiskMillis;
    private final boolean paused;
    private final boolean suspended;

    OpenTask(Tasks.Task task, Optional<String> applicant, Times times, Map<String, Value> values, String texts) {
        this.task = task;
        this.applicant = applicant;
        this.applicantHash = applicant.orElse("").hashCode();
        this.values = values;
        this.texts = texts;
        this.due = times.due();
        this.dueMillis = times.due().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        this.atRiskMillis = times.atRisk().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        this.paused = times.paused();
        this.suspended = times.suspended();
    }

    Urgency urgency(long nowMillis) {
        if (suspended) {
            return Urgency.SUSPENDED;
        }
        if (paused) {
            return Urgency.PAUSED;
        }
        if (dueMillis < nowMillis) {
            return Urgency.OVERDUE;
        }
        return atRiskMillis <= nowMillis ? Urgency.AT_RISK : Urgency.IN_TIME;
    }

    /** Returns the last time up to which the urgency is guaranteed not to change. */
    long steadyUntil(long nowMillis) {
        return Math.min(
                dueMillis >= nowMillis ? dueMillis : Long.MAX_VALUE,
                atRiskMillis > nowMillis ? atRiskMillis - 1 : Long.MAX_VALUE);
    }

    /** A fast partial comparison in the published order, so most tasks can be skipped without building a row. */
    boolean isSurelyAfter(OpenTask other, long nowMillis) {
        int order = urgency(nowMillis).compareTo(other.urgency(nowMillis));
        return order != 0 ? order > 0 : dueMillis > other.dueMillis;
    }

    Row row(long nowMillis, Optional<String> standsFor) {
        return new Row(task, urgency(nowMillis), due, values, standsFor);
    }
}

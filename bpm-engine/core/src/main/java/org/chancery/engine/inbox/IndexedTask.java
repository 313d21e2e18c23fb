package org.chancery.engine.inbox;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.chancery.engine.api.task.InboxService.Value;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.organisation.TaskAssignment;

/**
 * An open task in the in-memory index, with the values that lists show, filter and sort by. Contains no personal data.
 */
final class IndexedTask {

    /**
     * Attributes shared by many tasks, so they are evaluated once per segment.
     *
     * @param recordedJurisdiction the jurisdiction used for authorisation
     * @param jurisdiction the same or, for cases started before it was recorded, the value from the form
     */
    record SegmentKey(
            TaskAssignment assignment,
            String service,
            String caseDefinition,
            String element,
            Optional<String> recordedJurisdiction,
            String jurisdiction) {}

    /** The due time, the time from which the case is at risk, and whether the task is paused or suspended. */
    record Timing(Optional<Instant> due, Optional<Instant> atRisk, boolean paused, boolean suspended) {}

    final UserTaskService.Task task;
    /** The person ids of the case's applicant and parties. */
    final Set<String> participants;

    final Map<String, Value> values;

    /** The searchable public texts, normalised by {@link TaskSearchQuery#normalized}, one per line. */
    final String texts;

    /** See {@link PersonalDataBlindIndex}. Null until computed, which requires subject keys. */
    volatile int[] blindTokens;

    private final Optional<Instant> due;

    // Primitives, because every count compares them for every task.
    private final long dueMillis;
    private final long atRiskMillis;
    private final boolean paused;
    private final boolean suspended;

    IndexedTask(
            UserTaskService.Task task,
            Set<String> participants,
            Timing times,
            Map<String, Value> values,
            String texts) {
        this.task = task;
        this.participants = participants;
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
    long urgencyStableUntil(long nowMillis) {
        return Math.min(
                dueMillis >= nowMillis ? dueMillis : Long.MAX_VALUE,
                atRiskMillis > nowMillis ? atRiskMillis - 1 : Long.MAX_VALUE);
    }

    /** A fast partial comparison in the published order, so most tasks can be skipped without building a row. */
    boolean isDefinitelyAfter(IndexedTask other, long nowMillis) {
        int order = urgency(nowMillis).compareTo(other.urgency(nowMillis));
        return order != 0 ? order > 0 : dueMillis > other.dueMillis;
    }

    Row toRow(long nowMillis, Optional<String> onBehalfOf) {
        return new Row(task, urgency(nowMillis), due, values, onBehalfOf);
    }
}

package org.chancery.engine.inbox;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.Tasks;
import org.chancery.engine.identity.Duty;

/** An open task as a node keeps it in memory: what lists show, filter and sort by. It holds nothing personal. */
final class OpenTask {

    /**
     * What many tasks have in common, and what is asked once for all of them.
     *
     * @param filedFor the jurisdiction that duties go by
     * @param jurisdiction the same; of a case that was filed before these were noted, what its form says
     */
    record Kind(
            Duty duty,
            String service,
            String caseDefinition,
            String element,
            Optional<String> filedFor,
            String jurisdiction) {}

    /** When it is due, from when on its case is at risk, and whether either counts at present. */
    record Times(Optional<Instant> due, Optional<Instant> atRisk, boolean paused, boolean suspended) {}

    final Tasks.Task task;
    final Optional<String> applicant;
    final int applicantHash;
    final Map<String, Value> values;

    /** The public texts by which it is found, as {@link Search#plain} makes them, one a line. */
    final String texts;

    /** See {@link PersonMarks}; null until they are made, which takes the keys of persons. */
    volatile int[] marks;

    private final Optional<Instant> due;

    // Numbers: they are compared for each task of each count.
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

    /** The last moment at which its urgency is surely what it is now. */
    long steadyUntil(long nowMillis) {
        return Math.min(
                dueMillis >= nowMillis ? dueMillis : Long.MAX_VALUE,
                atRiskMillis > nowMillis ? atRiskMillis - 1 : Long.MAX_VALUE);
    }

    /** In the published order, as far as its numbers tell: most tasks need not be made a row to be passed over. */
    boolean isSurelyAfter(OpenTask other, long nowMillis) {
        int order = urgency(nowMillis).compareTo(other.urgency(nowMillis));
        return order != 0 ? order > 0 : dueMillis > other.dueMillis;
    }

    Row row(long nowMillis, Optional<String> standsFor) {
        return new Row(task, urgency(nowMillis), due, values, standsFor);
    }
}

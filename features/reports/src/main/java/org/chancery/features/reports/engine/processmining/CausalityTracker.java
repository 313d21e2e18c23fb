package org.chancery.features.reports.engine.processmining;

import java.util.HashMap;
import java.util.Map;
import org.chancery.features.reports.api.CaseHistory.Kind;

/**
 * Tracks which activity's end triggered each step of a case. A record is one transaction, so everything in it is caused
 * by the first activity instance that it ends. This also holds across joins, conditions and signals, where no sequence
 * flow shows the cause. A record that does not start with an end belongs to a job, and inherits the cause of the flow
 * into its element.
 */
final class CausalityTracker {

    private final Map<String, ActivityInstanceBuilder> arrivals = new HashMap<>();
    private ActivityInstanceBuilder current;
    private long resolvedEntry = -1;

    /** @return {@code null} if the cause is the submission of the case */
    ActivityInstanceBuilder causeOfStart(long entry, String element) {
        if (resolvedEntry != entry) {
            resolvedEntry = entry;
            current = arrivals.getOrDefault(element, current);
        }
        return current;
    }

    void onEnded(long entry, ActivityInstanceBuilder activity) {
        boolean longRunningAutomatic = activity.entry == entry && activity.step.kind() == Kind.AUTOMATIC;
        if (resolvedEntry != entry || longRunningAutomatic) {
            resolvedEntry = entry;
            current = activity;
        }
    }

    void onArrival(String element) {
        arrivals.put(element, current);
    }

    /** Marks the chain of causes that led to the end of the case. */
    void markCriticalPath() {
        for (ActivityInstanceBuilder activity = current; activity != null; activity = activity.cause) {
            activity.critical = true;
        }
    }
}

package org.chancery.features.reports.eventlog;

import java.util.HashMap;
import java.util.Map;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.Event;
import org.chancery.features.reports.api.CaseHistory.EventType;
import org.chancery.features.reports.api.CaseHistory.Kind;

/**
 * Maps a case's events, in order, to the standard XES lifecycle model. A task starts when it is first claimed, since
 * tools count waiting time up to {@code start} and working time from then.
 */
final class XesLifecycleMapper {

    static final String COMPLETE = "complete";

    private final CaseHistory history;
    private final Map<Integer, EventType> last = new HashMap<>();

    XesLifecycleMapper(CaseHistory history) {
        this.history = history;
    }

    String nextTransition(Event event) {
        boolean task = history.activityRuns().get(event.activityRun()).step().kind() == Kind.TASK;
        boolean neverClaimed = last.put(event.activityRun(), event.type()) == EventType.BEGUN && task;
        return switch (event.type()) {
            case BEGUN -> task ? "schedule" : "start";
            case CLAIMED -> neverClaimed ? "start" : "resume";
            case RELEASED -> "suspend";
            case COMPLETED -> COMPLETE;
            case CANCELLED -> neverClaimed ? "withdraw" : "ate_abort";
        };
    }
}

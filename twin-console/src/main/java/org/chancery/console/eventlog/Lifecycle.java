package org.chancery.console.eventlog;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Act;
import org.chancery.engine.CaseHistory.Event;
import org.chancery.engine.CaseHistory.Kind;

/**
 * Maps a case's events, in order, to the standard XES lifecycle model. A task starts when it is first claimed, since
 * tools count waiting time up to {@code start} and working time from then.
 */
final class Lifecycle {

    static final String COMPLETE = "complete";

    private final CaseHistory history;
    private final Map<Integer, Act> last = new HashMap<>();

    Lifecycle(CaseHistory history) {
        this.history = history;
    }

    String next(Event event) {
        boolean task = history.visits().get(event.visit()).step().kind() == Kind.TASK;
        boolean neverClaimed = last.put(event.visit(), event.act()) == Act.BEGUN && task;
        return switch (event.act()) {
            case BEGUN -> task ? "schedule" : "start";
            case CLAIMED -> neverClaimed ? "start" : "resume";
            case RELEASED -> "suspend";
            case COMPLETED -> COMPLETE;
            case CANCELLED -> neverClaimed ? "withdraw" : "ate_abort";
        };
    }
}

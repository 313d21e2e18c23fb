package org.chancery.engine.insight;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.CaseHistory.Kind;

/**
 * Tracks which activity's end triggered each step of a case. A record is one transaction, so everything in it is caused
 * by the first activity instance that it ends. This also holds across joins, conditions and signals, where no sequence
 * flow shows the cause. A record that does not start with an end belongs to a job, and inherits the cause of the flow
 * into its element.
 */
final class Causes {

    private final Map<String, Stay> arrivals = new HashMap<>();
    private Stay current;
    private long settledFor = -1;

    /** @return {@code null} if the cause is the submission of the case */
    Stay ofBeginning(long entry, String element) {
        if (settledFor != entry) {
            settledFor = entry;
            current = arrivals.getOrDefault(element, current);
        }
        return current;
    }

    void ended(long entry, Stay stay) {
        boolean slowWork = stay.entry == entry && stay.step.kind() == Kind.AUTOMATIC;
        if (settledFor != entry || slowWork) {
            settledFor = entry;
            current = stay;
        }
    }

    void arrives(String element) {
        arrivals.put(element, current);
    }

    /** Marks the chain of causes that led to the end of the case. */
    void markCriticalPath() {
        for (Stay stay = current; stay != null; stay = stay.cause) {
            stay.critical = true;
        }
    }
}

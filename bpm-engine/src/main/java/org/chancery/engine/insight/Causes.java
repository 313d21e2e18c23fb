package org.chancery.engine.insight;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.CaseHistory.Kind;

/**
 * Whose end set off what happens in a case. A record is one transaction, so all in it follows from the visit that it
 * ends first; that holds across joins, conditions and signals, where no sequence flow tells it. A record that ends
 * nothing first is a job's, and goes on from where the flow into its element came.
 */
final class Causes {

    private final Map<String, Stay> arrivals = new HashMap<>();
    private Stay current;
    private long settledFor = -1;

    /** @return null while all follows from the filing */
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

    /** At the case's end: all that this followed from. */
    void markCriticalPath() {
        for (Stay stay = current; stay != null; stay = stay.cause) {
            stay.critical = true;
        }
    }
}

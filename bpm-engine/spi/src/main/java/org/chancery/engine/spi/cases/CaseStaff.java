package org.chancery.engine.spi.cases;

import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.EngineException;

/**
 * Who has worked on a case for the office so far, including in the current transaction.
 *
 * @param clerks the person ids of those who completed a department's user task, or in whose name a substitute did.
 *     Workers, operators who intervened, and the case's own applicant and parties are not among them.
 * @param operators those who modified or migrated the case, or edited a variable
 * @param approvedByTwo whether different clerks have completed two user tasks that the model separates
 * @param unreviewedChange whether no other person has completed a department's task since an operator's change, which
 *     may have skipped or repeated an automatic check. An approved migration does not count.
 */
public record CaseStaff(Set<String> clerks, Set<String> operators, boolean approvedByTwo, boolean unreviewedChange) {

    /**
     * Enforces that nobody acts alone (I11), whatever the model prescribes.
     *
     * @throws EngineException.NotPermitted unless two clerks have approved the case, one of them after any manual change
     */
    public void requireTwoPeople() {
        if (!approvedByTwo || unreviewedChange) {
            throw new EngineException.NotPermitted(
                    approvedByTwo ? "task.two-people-modification" : "task.two-people", Map.of());
        }
    }
}

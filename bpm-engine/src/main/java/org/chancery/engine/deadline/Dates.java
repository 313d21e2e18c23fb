package org.chancery.engine.deadline;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.Deadlines.Limit;

/**
 * The dates of a case as its row has them.
 *
 * @param atRisk from when on; empty if the case has dates alone
 * @param provisional whether they rest on a calendar that is still to be confirmed
 */
record Dates(Instant promised, Instant statutory, Optional<Instant> atRisk, boolean provisional) {

    Instant of(Limit limit) {
        return limit == Limit.PROMISED ? promised : statutory;
    }

    boolean isLate(Instant at) {
        return at.isAfter(promised) || at.isAfter(statutory);
    }
}

package org.chancery.engine.sla;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.api.sla.SlaService.Limit;

/**
 * A case's stored deadlines.
 *
 * @param atRisk the start of the warning period; empty if the case has only fixed dates
 * @param provisional whether they depend on an unconfirmed calendar
 */
record SlaDates(Instant promised, Instant statutory, Optional<Instant> atRisk, boolean provisional) {

    Instant of(Limit limit) {
        return limit == Limit.PROMISED ? promised : statutory;
    }

    boolean isLate(Instant at) {
        return at.isAfter(promised) || at.isAfter(statutory);
    }
}

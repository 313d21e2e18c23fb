package org.chancery.engine.backtest;

import java.time.Instant;
import org.chancery.engine.Cases;
import org.chancery.engine.Limits;

/** What a step did to its case. */
sealed interface Effect {

    /** @param withheld whether it is no public fact */
    record Assigned(String name, Object value, boolean withheld) implements Effect {}

    record Stated(Cases.Status status) implements Effect {

        /** Whether it says what became of the application. */
        boolean isOutcome() {
            return status != Cases.Status.OPEN && status != Cases.Status.SUPPLEMENT_ASKED;
        }
    }

    /** @param movable whether it may be paused or extended; the template's may not */
    record ClockStarted(Limits.Days promised, Limits.Days statutory, boolean movable) implements Effect {}

    /** Dates alone, without the limits from which they follow. */
    record Dated(Instant promised, Instant statutory) implements Effect {}
}

package org.chancery.engine.backtest;

import java.time.Instant;
import org.chancery.engine.Cases;
import org.chancery.engine.Limits;

/** A change that a step made to its case. */
sealed interface Effect {

    /** @param withheld whether the value is not public */
    record Assigned(String name, Object value, boolean withheld) implements Effect {}

    record Stated(Cases.Status status) implements Effect {

        /** Returns whether the status is a final outcome of the application. */
        boolean isOutcome() {
            return status != Cases.Status.OPEN && status != Cases.Status.SUPPLEMENT_ASKED;
        }
    }

    /** @param movable whether the clock may be paused or extended; false if started by the template */
    record ClockStarted(Limits.Days promised, Limits.Days statutory, boolean movable) implements Effect {}

    /** Deadlines without the time limits they were derived from. */
    record Dated(Instant promised, Instant statutory) implements Effect {}
}

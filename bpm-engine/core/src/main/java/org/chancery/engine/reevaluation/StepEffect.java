package org.chancery.engine.reevaluation;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.sla.SlaPolicy;

/** A change that a step made to its case. */
public sealed interface StepEffect {

    /** @param withheld whether the value is not public */
    record Assigned(String name, Object value, boolean withheld) implements StepEffect {}

    record StatusSet(CaseService.Status status) implements StepEffect {

        /** Returns whether the status is a final outcome of the application. */
        public boolean isOutcome() {
            return status != CaseService.Status.OPEN && status != CaseService.Status.SUPPLEMENT_ASKED;
        }
    }

    /** @param policy the pauses and extension that the template allows; empty to accept the recorded ones */
    record ClockStarted(SlaPolicy.Days promised, SlaPolicy.Days statutory, Optional<SlaPolicy> policy)
            implements StepEffect {}

    /** Deadlines without the time limits they were derived from. */
    record DeadlinesSet(Instant promised, Instant statutory) implements StepEffect {}
}

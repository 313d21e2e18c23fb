package org.chancery.engine.conformance;

import java.util.Optional;
import java.util.Set;

/** A change to a case that bypasses its model. Its effects in the same record are not separate deviations. */
sealed interface ManualIntervention permits ReplayedModification, ReplayedMigration {

    /** The way an intervention starts an element that has no token. */
    enum StartMode {
        ORDERED,
        /** Started only to enclose an element that has yet to start. */
        AROUND
    }

    /** Returns whether the intervention cancelled this activity instance. */
    boolean cancels(ReplayedActivity activity);

    /** Consumes an instruction that starts the element in this scope without a token, if there is one. */
    Optional<StartMode> tryStart(ReplayScope scope, ProcessNode node);

    /** Consumes an instruction that takes the flow without a token at its source, if there is one. */
    boolean tryTakeFlow(ReplayScope scope, ProcessNode from, String flow);

    /** Returns the elements for which the record lacks the expected follow-up transitions. */
    Set<String> unfulfilledElements(ReplayedCaseState state);
}

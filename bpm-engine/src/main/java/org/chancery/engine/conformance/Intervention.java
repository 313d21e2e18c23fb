package org.chancery.engine.conformance;

import java.util.Optional;
import java.util.Set;

/** A change to a case that bypasses its model. Its effects in the same record are not separate deviations. */
sealed interface Intervention permits Modification, Migration {

    /** The way an intervention starts an element that has no token. */
    enum Begin {
        ORDERED,
        /** Started only to enclose an element that has yet to start. */
        AROUND
    }

    /** Returns whether the intervention cancelled this activity instance. */
    boolean stops(Visit visit);

    /** Consumes an instruction that starts the element in this scope without a token, if there is one. */
    Optional<Begin> begins(Scope scope, Node node);

    /** Consumes an instruction that takes the flow without a token at its source, if there is one. */
    boolean takes(Scope scope, Node from, String flow);

    /** Returns the elements for which the record lacks the expected follow-up transitions. */
    Set<String> lacking(CaseState state);
}

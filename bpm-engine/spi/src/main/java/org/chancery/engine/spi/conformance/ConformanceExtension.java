package org.chancery.engine.spi.conformance;

import java.util.Optional;
import java.util.Set;

/**
 * Declares a module's transitions to the conformance checker. A witness loads these from its own class path, through
 * {@code META-INF/services}, and never takes them from the operator. It lists an unknown transition as not checked.
 */
public interface ConformanceExtension {

    /** Returns the module's transition types that belong to a case but do not move its tokens. */
    Set<String> nonFlowTransitions();

    /** Returns the module's other transition types, which belong to no case. */
    default Set<String> eventsWithoutCase() {
        return Set.of();
    }

    /** Returns those of its types that a leaf must show, because the public relies on seeing every one. */
    default Set<String> publicEvents() {
        return Set.of();
    }

    /** Returns the module's task templates after which an applicant cannot withdraw. */
    default Set<String> lastingTemplates() {
        return Set.of();
    }

    /** Returns the module's task templates that wait for a payment. The legal clock may pause while one is open. */
    default Set<String> paymentTemplates() {
        return Set.of();
    }

    /**
     * Returns the module's case events on which third parties act once they are final. If an earlier step of the case is
     * unchecked, so is such an event, because a third party cannot tell which records belong to the case.
     */
    default Set<String> irreversibleEvents() {
        return Set.of();
    }

    /** Creates the checker of the module's rules across cases, if it has any. Called once for each pass over a log. */
    default Optional<ModuleChecker> newChecker(ModuleChecker.Store store) {
        return Optional.empty();
    }
}

package org.chancery.engine.conformance;

import java.util.Set;

/**
 * Declares a module's transitions to the conformance checker. A witness loads these from its own class path, through
 * {@code META-INF/services}, and never takes them from the operator. It lists an unknown transition as not checked.
 */
public interface ConformanceExtension {

    /** Returns the module's transition types that belong to a case but do not move its tokens. */
    Set<String> nonFlowTransitions();
}

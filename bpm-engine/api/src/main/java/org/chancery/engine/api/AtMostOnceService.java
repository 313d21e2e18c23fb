package org.chancery.engine.api;

import static org.chancery.engine.api.Permission.Check.NODE;

/**
 * A service whose {@linkplain Command commands} leave no record by which the next leader could deduplicate them. They
 * are sent only to a leader that has just answered a probe. If the response is lost, they fail with
 * {@link EngineException.UnknownOutcome} and are not retried. The caller's node does not wait for their changes.
 *
 * <p>Each command returns an {@code Optional}, and empty means that nothing was changed. An implementation returns it
 * if its node is no longer the leader. The caller receives it if no leader accepted the command in time.
 */
public interface AtMostOnceService {

    /** Returns whether this node executes the commands now. Also answers other nodes' probes. */
    @Permission(NODE)
    boolean isWritable();

    /** Returns whether this node should look for a leader. Once it is false, a waiting command returns empty. */
    @Permission(NODE)
    boolean shouldForward();
}

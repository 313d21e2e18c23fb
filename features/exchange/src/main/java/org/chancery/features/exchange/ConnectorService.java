package org.chancery.features.exchange;

import org.chancery.engine.api.Permission;

/** Makes the calls for which steps are waiting. See {@code docs/reference/connectors.md}. */
public interface ConnectorService {

    /**
     * Starts the calls that are due, in the background. Does nothing unless this node is the leader. Cheap enough to call
     * ten times a second.
     */
    @Permission(Permission.Check.NODE)
    void dispatch(HttpTransport transport);
}

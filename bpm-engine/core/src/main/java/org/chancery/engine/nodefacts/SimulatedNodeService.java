package org.chancery.engine.nodefacts;

import java.util.Map;
import org.chancery.engine.api.Permission;

/** Holds the node facts that a scenario has set. Only a sandbox has this service. */
public interface SimulatedNodeService {

    @Permission(Permission.Check.NODE)
    void set(String fact, Object value);

    @Permission(Permission.Check.NODE)
    Map<String, Object> facts();
}

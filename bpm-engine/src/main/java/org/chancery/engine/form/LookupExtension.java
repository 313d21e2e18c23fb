package org.chancery.engine.form;

import java.sql.Connection;
import org.chancery.engine.EngineModule;

/** A module that keeps lists from which form fields take their values. It checks the forms that name them itself. */
public interface LookupExtension extends EngineModule {

    /** @param main a connection to this node's replica of the main shard */
    boolean contains(Connection main, String source, String key);
}

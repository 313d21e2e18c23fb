package org.chancery.engine.spi.form;

import java.sql.Connection;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;

/** A module that keeps lists from which form fields take their values. It checks the forms that name them itself. */
public interface LookupExtension extends EngineModule {

    /** @param main a connection to this node's replica of the main shard */
    boolean contains(Connection main, String source, String key);

    /** Returns whether any installed module's list has the key. */
    static boolean isListed(Connection main, String source, String key) {
        return EngineModules.implementing(LookupExtension.class).stream()
                .anyMatch(module -> module.contains(main, source, key));
    }
}

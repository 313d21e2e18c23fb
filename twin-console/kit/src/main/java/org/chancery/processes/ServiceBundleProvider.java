package org.chancery.processes;

import java.util.List;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.rules.LegalClock;

/** Supplies the public services that ship with a feature. The application deploys those of every such bean. */
@FunctionalInterface
public interface ServiceBundleProvider {

    /** @param clock computes deadlines with the office's calendar and time zone */
    List<ServiceBundle> bundles(LegalClock clock);
}

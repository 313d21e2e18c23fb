package org.chancery.processes;

import org.chancery.engine.ServiceBundle;
import org.chancery.rules.LegalClock;

/** Supplies a public service that ships with a feature. The application deploys the service of every such bean. */
@FunctionalInterface
public interface ServiceBundleProvider {

    /** @param clock computes deadlines with the office's calendar and time zone */
    ServiceBundle bundle(LegalClock clock);
}

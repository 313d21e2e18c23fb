package org.chancery.features.city.conformance;

import java.util.Set;
import org.chancery.engine.spi.conformance.ConformanceExtension;

/** Declares the city's events to the conformance checker. */
public final class CityConformance implements ConformanceExtension {

    @Override
    public Set<String> nonFlowTransitions() {
        return Set.of("twin-read");
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of("devices-enrolled", "devices-revoked", "tenancy-begun");
    }
}

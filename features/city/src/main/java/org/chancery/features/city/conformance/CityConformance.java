package org.chancery.features.city.conformance;

import java.util.Set;
import org.chancery.engine.conformance.ConformanceExtension;

/** Declares the city's events to the conformance checker. */
public final class CityConformance implements ConformanceExtension {

    private static final String WITHOUT_CASE = """
            alert-raised alert-joined alert-assigned alert-silenced alert-acknowledged alert-escalated alert-cleared
            alert-overdue alert-lapsed alert-case-joined devices-enrolled devices-revoked tenancy-begun""";

    @Override
    public Set<String> nonFlowTransitions() {
        return Set.of("twin-read", "alert-case-opened");
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of(WITHOUT_CASE.split("\\s+"));
    }
}

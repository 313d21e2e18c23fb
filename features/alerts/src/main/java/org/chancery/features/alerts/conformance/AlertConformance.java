package org.chancery.features.alerts.conformance;

import java.util.Set;
import org.chancery.engine.spi.conformance.ConformanceExtension;

/** Declares the events of alerts to the conformance checker. */
public final class AlertConformance implements ConformanceExtension {

    private static final String WITHOUT_CASE = """
            alert-raised alert-joined alert-assigned alert-silenced alert-acknowledged alert-escalated alert-cleared
            alert-overdue alert-lapsed alert-case-joined alert-dismissed alerts-delivered shifts-added shifts-removed""";

    @Override
    public Set<String> nonFlowTransitions() {
        return Set.of("alert-case-opened");
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of(WITHOUT_CASE.split("\\s+"));
    }
}

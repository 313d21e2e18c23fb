package org.chancery.features.exchange.conformance;

import java.util.Set;
import org.chancery.engine.spi.conformance.ConformanceExtension;

/** Declares the events of exchanges and endpoints. What other systems send is a premise for witnesses. */
public final class ExchangeConformance implements ConformanceExtension {

    @Override
    public Set<String> nonFlowTransitions() {
        return Set.of("exchange-requested", "exchange-ended");
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of(
                "exchange-served", "endpoint-proposed", "endpoint-approved", "endpoint-declined", "endpoint-removed");
    }
}

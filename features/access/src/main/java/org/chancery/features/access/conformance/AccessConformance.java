package org.chancery.features.access.conformance;

import java.util.Set;
import org.chancery.engine.spi.conformance.ConformanceExtension;

/** Declares the events of access logs and vaults. The checker of registers adds the logs' entries to the state map. */
public final class AccessConformance implements ConformanceExtension {

    @Override
    public Set<String> nonFlowTransitions() {
        return Set.of();
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of("access-recorded", "vault-changed", "vault-key-registered");
    }
}

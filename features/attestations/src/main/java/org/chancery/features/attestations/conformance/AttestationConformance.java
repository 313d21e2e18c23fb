package org.chancery.features.attestations.conformance;

import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.conformance.ConformanceExtension;
import org.chancery.engine.spi.conformance.ModuleChecker;

/** Connects signatures and endorsements to the conformance checker. */
public final class AttestationConformance implements ConformanceExtension {

    @Override
    public Set<String> nonFlowTransitions() {
        return Set.of(
                "document-prepared",
                "document-signed",
                "document-sealed",
                "endorsement-requested",
                "endorsement-added");
    }

    @Override
    public Set<String> eventsWithoutCase() {
        return Set.of("dossier-exported", "file-sealed");
    }

    @Override
    public Set<String> lastingTemplates() {
        return Set.of("sealDocument", "endorse");
    }

    @Override
    public Optional<ModuleChecker> newChecker(ModuleChecker.Store store) {
        return Optional.of(new AttestationChecker(store));
    }
}

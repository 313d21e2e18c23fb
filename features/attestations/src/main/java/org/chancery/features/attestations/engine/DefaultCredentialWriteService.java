package org.chancery.features.attestations.engine;

import java.util.List;

/** Runs each batch in one transaction. */
record DefaultCredentialWriteService(AttestationContext context) implements CredentialWriteService {

    @Override
    public List<Place> reserve(List<Reservation> reservations) {
        return context.run(connection -> reservations.stream()
                .map(new CredentialRepository(connection)::reserve)
                .toList());
    }

    @Override
    public List<String> store(List<NewPresentation> presentations) {
        return context.run(connection -> {
            var repository =
                    new PresentationRepository(connection, context.module().keys());
            return presentations.stream()
                    .map(presentation -> repository.store(presentation, context.now()))
                    .toList();
        });
    }
}

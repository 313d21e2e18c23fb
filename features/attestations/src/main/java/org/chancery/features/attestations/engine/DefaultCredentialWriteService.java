package org.chancery.features.attestations.engine;

import java.util.List;

/** Runs one batch at a time, because those of different nodes could choose the same key. */
record DefaultCredentialWriteService(AttestationContext context) implements CredentialWriteService {

    @Override
    public synchronized List<Place> reserve(List<Reservation> reservations) {
        return context.run(connection -> reservations.stream()
                .map(new CredentialRepository(connection)::reserve)
                .toList());
    }

    @Override
    public synchronized List<String> store(List<NewPresentation> presentations) {
        return context.run(connection -> {
            var repository =
                    new PresentationRepository(connection, context.module().keys());
            return presentations.stream()
                    .map(presentation -> repository.store(presentation, context.now()))
                    .toList();
        });
    }
}

package org.chancery.ledger.witness;

import java.util.Optional;
import org.chancery.ledger.verify.WitnessKey;

/** A client for a witness in the same process. */
record LocalWitnessClient(Witness witness) implements WitnessClient {

    @Override
    public WitnessKey key() {
        return witness.key();
    }

    @Override
    public AddCheckpointResponse addCheckpoint(AddCheckpointRequest request) {
        return witness.addCheckpoint(request);
    }

    @Override
    public Optional<Witness> local() {
        return Optional.of(witness);
    }
}

package org.chancery.ledger.witness;

import java.util.Optional;
import org.chancery.ledger.verify.WitnessKey;

/** A log's client for a local or remote witness. */
public interface WitnessClient {

    WitnessKey key();

    /**
     * Requests a cosignature.
     *
     * @throws org.chancery.ledger.LedgerException.Unavailable if the witness is unreachable or fails
     */
    AddCheckpointResponse addCheckpoint(AddCheckpointRequest request);

    /** The witness itself, if it runs in this process. */
    default Optional<Witness> local() {
        return Optional.empty();
    }
}

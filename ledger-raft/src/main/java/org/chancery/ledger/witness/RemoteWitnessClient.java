package org.chancery.ledger.witness;

import java.io.IOException;
import java.util.Optional;

/** A client for a witness in another process, which also serves its attestations. */
public interface RemoteWitnessClient extends WitnessClient {

    /**
     * Reads a {@link WitnessResources} path; empty if it is not found.
     *
     * @param maxBytes the response size limit
     * @throws BoundedHttpClient.BadResponseException if the response is unusable
     * @throws IOException if the witness is unreachable or rate-limited
     */
    Optional<byte[]> read(String path, int maxBytes) throws IOException;

    /** Returns whether the witness belongs to this cluster and so may be polled more often. */
    boolean isMember();
}

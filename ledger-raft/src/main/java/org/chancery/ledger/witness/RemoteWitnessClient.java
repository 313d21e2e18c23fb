package org.chancery.ledger.witness;

import java.io.IOException;
import java.util.List;
import java.util.Map;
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

    /**
     * Reads several paths in one request, where the transport allows it. Use {@link #read} for those that the result
     * lacks, which may be all.
     *
     * @param maxBytes the size limit for each response
     */
    default Map<String, byte[]> readAll(List<String> paths, int maxBytes) {
        return Map.of();
    }

    /** Returns whether the witness belongs to this cluster and so may be polled more often. */
    boolean isMember();
}

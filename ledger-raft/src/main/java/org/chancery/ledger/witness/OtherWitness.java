package org.chancery.ledger.witness;

import java.io.IOException;
import java.util.Optional;

/** A client for a witness in another process, which also serves statements and certificates. */
interface OtherWitness extends WitnessLink {

    /**
     * Reads a {@link PublishedFiles} path; empty if it is not found.
     *
     * @param maxBytes the response size limit
     * @throws Web.BadAnswer if the response is unusable
     * @throws IOException if the witness is unreachable or rate-limited
     */
    Optional<byte[]> read(String path, int maxBytes) throws IOException;

    /** Returns whether the witness belongs to this cluster and so may be polled more often. */
    boolean isMember();
}

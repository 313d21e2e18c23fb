package org.chancery.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The witnesses from which this node requests cosignatures (C2SP tlog-cosignature). Requests are asynchronous to
 * appends, so a slow or unavailable witness never delays a commit. Thread-safe.
 */
public interface WitnessService {

    /**
     * Returns the latest cosigned checkpoint. Its note has the log's signature first, then one per responding witness;
     * the verifier decides how many suffice.
     *
     * @param size minimum tree size
     * @param timeout maximum wait; zero returns immediately
     * @return empty on timeout
     */
    Optional<Checkpoint> awaitCosigned(long size, Duration timeout);

    /** Returns the status of each witness. */
    List<WitnessStatus> status();

    /** Returns an instance without witnesses. */
    static WitnessService none() {
        return new WitnessService() {
            @Override
            public Optional<Checkpoint> awaitCosigned(long size, Duration timeout) {
                return Optional.empty();
            }

            @Override
            public List<WitnessStatus> status() {
                return List.of();
            }
        };
    }
}

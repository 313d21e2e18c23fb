package org.chancery.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The witnesses from which this node requests cosignatures (C2SP tlog-cosignature). Requests are asynchronous to
 * appends, so a slow or unavailable witness never delays a case. Thread-safe.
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

    /**
     * Starts conformance checking on the in-process witnesses: each checks every entry it has cosigned, from index 0,
     * and signs its findings. Call once.
     *
     * @param checkers creates a checker per witness and per full replay
     */
    void startChecking(Supplier<ConformanceChecker> checkers);

    /**
     * Returns each witness's latest statement. Those of external witnesses are included only if they are signed with
     * the trusted key, come with their findings and match this log's history.
     */
    List<ConformanceStatement> conformanceStatements();

    /**
     * Returns the certification status of an ended case.
     *
     * @param caseName its pseudonym
     * @param lastLeaf index of its last entry; certificates that do not cover it are not counted
     */
    CertificationStatus certificationStatus(String caseName, long lastLeaf);

    /**
     * Returns the certificates that {@link #certificationStatus} counts, as a file for offline verification
     * ({@code chancery verify}); empty if there are none.
     */
    Optional<String> certificates(String caseName, long lastLeaf);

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

            @Override
            public void startChecking(Supplier<ConformanceChecker> checkers) {
                // no witnesses
            }

            @Override
            public List<ConformanceStatement> conformanceStatements() {
                return List.of();
            }

            @Override
            public CertificationStatus certificationStatus(String caseName, long lastLeaf) {
                return CertificationStatus.noPolicy();
            }

            @Override
            public Optional<String> certificates(String caseName, long lastLeaf) {
                return Optional.empty();
            }
        };
    }
}

package org.chancery.audit.conformance;

import java.util.Optional;

/**
 * Creates conformance checkers for a standalone witness. Implemented outside the ledger, which has no knowledge of
 * models.
 */
@FunctionalInterface
public interface ConformanceCheckerFactory {

    /** Creates a checker that loads referenced models from the given source. */
    ConformanceChecker create(ModelSource models);

    /** Provides model files by hash. */
    @FunctionalInterface
    interface ModelSource {

        /**
         * Returns the file, or empty if it is currently unavailable. Called by one thread at a time.
         *
         * @param sha256 base64url without padding, as in records
         */
        Optional<byte[]> findByHash(String sha256);
    }
}

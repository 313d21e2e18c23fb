package org.chancery.engine.conformance;

import java.util.Optional;

/** Fetches deployed model files. The checker verifies each file against the requested hash. */
@FunctionalInterface
public interface ModelFileSource {

    /**
     * @param sha256 unpadded base64url, as in records
     * @return empty if the file is currently unavailable
     */
    Optional<byte[]> findByHash(String sha256);
}

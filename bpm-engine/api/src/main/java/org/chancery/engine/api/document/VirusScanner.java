package org.chancery.engine.api.document;

import java.io.IOException;
import java.util.Optional;

/**
 * Scans a document for malware before it is stored. Called concurrently on the leader, outside any transaction.
 * Implementations must not store or log the content.
 */
@FunctionalInterface
public interface VirusScanner {

    /**
     * @return the name of the malware found; empty only if the whole document was scanned and is clean
     * @throws IOException if the scan fails or times out; any exception rejects the document
     */
    Optional<String> scan(byte[] content) throws IOException;
}

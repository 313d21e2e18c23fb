package org.chancery.engine;

import java.io.IOException;
import java.util.Optional;

/**
 * Looks for malware in a document before it is kept. It is asked at the node that leads, outside any transaction, from
 * several threads at once. It must neither keep nor log what it is shown.
 */
@FunctionalInterface
public interface VirusScanner {

    /**
     * @return the name of what it found; empty only if it has looked at all of it, and found nothing
     * @throws IOException if it cannot tell, in time or at all; the document is refused then, as on any other exception
     */
    Optional<String> scan(byte[] content) throws IOException;
}

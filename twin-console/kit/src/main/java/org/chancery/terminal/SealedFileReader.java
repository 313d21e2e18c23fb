package org.chancery.terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Lets {@code chancery verify} read a sealed file. It is installed if a jar names it in
 * {@code META-INF/services/org.chancery.terminal.SealedFileReader}.
 */
public interface SealedFileReader {

    /**
     * @param summary says who sealed the file and when, or why it is not valid
     * @param receipt the attached receipt, which records the content and the seal; empty if the file is not valid. The
     *     caller verifies it.
     */
    record Verdict(String summary, Optional<byte[]> receipt) {}

    /** Returns empty if the file has another format. */
    Optional<Verdict> read(Path file, CliTerminal terminal) throws IOException;
}

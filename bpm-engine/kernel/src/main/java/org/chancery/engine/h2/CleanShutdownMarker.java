package org.chancery.engine.h2;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A marker file that shows that an H2 database was shut down cleanly. It is removed before the database is opened for
 * writing.
 *
 * <p>H2 writes its tables one by one in the background while transactions continue. A crash may leave one table before
 * a transaction and another after it, with no sign of this in the file. Therefore only a cleanly closed file is trusted
 * as is (ADR 0015).
 */
final class CleanShutdownMarker {

    private static final Logger LOG = LoggerFactory.getLogger(CleanShutdownMarker.class);

    private static final String MARKER_FILE = "closed";
    /** Size of the first of H2's two file header blocks. */
    private static final int HEADER_BYTES = 4_096;

    private final Path file;
    private final Path directory;

    CleanShutdownMarker(Path file) {
        this.file = file;
        this.directory = file.getParent();
    }

    /** Returns whether the file is absent, or was closed cleanly and not opened for writing since. */
    boolean isClean() {
        return Files.notExists(file) || Files.exists(directory.resolve(MARKER_FILE));
    }

    /** Durably removes the marker before the file is opened for writing. */
    void clear() throws IOException {
        if (Files.deleteIfExists(directory.resolve(MARKER_FILE))) {
            sync(directory);
        }
    }

    /** Writes the marker. Logs a warning instead if the file is still open or H2 silently aborted it. */
    void markClosed() throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        if (isInUse()) {
            LOG.warn("The database in {} is still open after shutdown; missing records will be replayed", directory);
        } else if (!hasCleanHeader()) {
            LOG.warn(
                    "H2 closed the database in {} without writing all changes (see engine.trace.db there);"
                            + " missing records will be replayed",
                    directory);
        } else {
            sync(Files.write(directory.resolve(MARKER_FILE), new byte[0]));
            sync(directory);
        }
    }

    /** Checks the clean flag, which H2 syncs to the header last and clears on its next write. */
    private boolean hasCleanHeader() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1).contains(",clean:1,");
        }
    }

    /** Returns whether any process has the file open. */
    boolean isInUse() throws IOException {
        if (Files.notExists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}

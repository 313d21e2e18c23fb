package org.chancery.engine.h2;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.OptionalLong;
import java.util.UUID;
import org.h2.api.ErrorCode;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SingleFileStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of an H2 database. A cleanly closed file is trusted ({@link CleanShutdownMarker}). Otherwise the file is
 * rolled back to its last savepoint ({@link RollbackJournal}) or, failing that, set aside.
 */
public final class H2Directory {

    private static final Logger LOG = LoggerFactory.getLogger(H2Directory.class);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String DAMAGED = "damaged-";
    private static final String UNCLEAN = "unclean-";

    private final Path directory;
    private final Path file;
    private final Path journal;
    private final CleanShutdownMarker shutdownMarker;

    public H2Directory(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("engine.mv.db");
        this.journal = directory.resolve("engine.journal");
        this.shutdownMarker = new CleanShutdownMarker(file);
    }

    /** Returns the JDBC URL, without settings. */
    public String url() {
        return "jdbc:h2:file:" + JournaledPath.toH2Path(directory.resolve("engine"));
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Returns whether the file is absent or can be trusted without recovery. */
    public boolean wasClosedCleanly() {
        return shutdownMarker.isClean();
    }

    /** Returns whether opening the database may find usable data. */
    public boolean mayBeRecoverable() {
        return exists() && (wasClosedCleanly() || Files.exists(journal));
    }

    /** Returns whether H2 failed because another process has the file open. */
    public static boolean isInUse(SQLException exception) {
        return exception.getErrorCode() == ErrorCode.DATABASE_ALREADY_OPEN_1;
    }

    /** Returns whether any process has the file open. */
    public boolean isInUse() throws IOException {
        return shutdownMarker.isInUse();
    }

    IllegalStateException inUseException(Exception cause) {
        return new IllegalStateException("The database in " + directory + " is in use by another process", cause);
    }

    /** Leaves a consistent file, or none, for H2 to open, and starts journalling writes to it. */
    JournaledPath.JournaledFile prepareForOpen() throws IOException {
        Path real = Files.createDirectories(directory).toRealPath().resolve(file.getFileName());
        if (isInUse()) {
            throw inUseException(null);
        }
        OptionalLong consistentVersion =
                !exists() ? OptionalLong.empty() : wasClosedCleanly() ? readVersion() : rollBack();
        RollbackJournal rollbackJournal = new RollbackJournal(journal);
        if (consistentVersion.isEmpty()) {
            rollbackJournal.delete();
        } else {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                rollbackJournal.createSavepoint(channel, consistentVersion.getAsLong());
            } catch (IOException full) {
                rollbackJournal.delete(); // a node with a full disk still starts, to serve reads
            }
        }
        shutdownMarker.clear();
        return JournaledPath.register(real, rollbackJournal);
    }

    /** Rolls back and verifies the version, because H2 would silently accept one between two savepoints. */
    private OptionalLong rollBack() throws IOException {
        OptionalLong saved;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            saved = RollbackJournal.rollBack(journal, channel);
        } catch (IOException e) {
            LOG.info("{} cannot be used: {}", journal, e.toString());
            saved = OptionalLong.empty();
        }
        if (saved.isPresent() && saved.equals(readVersion())) {
            LOG.warn(
                    "Unclean shutdown detected. The database in {} was rolled back to its last savepoint, and the"
                            + " rest is replayed from the ledger; nothing is lost",
                    directory);
            return saved;
        }
        deleteUnclean();
        LOG.warn(
                "Unclean shutdown detected, and the database in {} has no usable savepoint."
                        + " It was moved to {} and is rebuilt from the ledger; nothing is lost",
                directory,
                moveAside(UNCLEAN));
        return OptionalLong.empty();
    }

    /** Returns the store version in the file; empty if H2 cannot read it. */
    private OptionalLong readVersion() {
        SingleFileStore bytes =
                new SingleFileStore(new HashMap<>()); // H2 does not always close its own file store on failure
        try {
            bytes.open(file.toString(), true, null);
            try (MVStore store = new MVStore.Builder().fileStore(bytes).open()) {
                return OptionalLong.of(store.getCurrentVersion());
            } finally {
                bytes.close();
            }
        } catch (RuntimeException e) {
            LOG.debug("H2 cannot read {}", file, e);
            return OptionalLong.empty();
        }
    }

    /** Called after H2 has released the file. */
    void markClosed() throws IOException {
        shutdownMarker.markClosed();
        if (wasClosedCleanly()) {
            Files.deleteIfExists(journal);
        }
    }

    /** Moves the damaged files aside, so that the next open creates an empty database. */
    public void moveDamagedAside(Exception cause) throws IOException {
        LOG.warn(
                "The database in {} cannot be opened ({}); it was moved to {} and is rebuilt from the ledger",
                directory,
                cause.getMessage(),
                moveAside(DAMAGED));
    }

    /** Preserves the files for inspection. All damaged copies are retained, but only the newest unclean one. */
    private Path moveAside(String prefix) throws IOException {
        Path aside = directory.resolve(prefix + STAMP.format(lastModified()) + "-"
                + UUID.randomUUID().toString().substring(0, 4));
        Files.createDirectories(aside);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "engine.*")) {
            for (Path each : files) {
                Files.move(each, aside.resolve(each.getFileName()));
            }
        }
        return aside;
    }

    private void deleteUnclean() throws IOException {
        try (DirectoryStream<Path> old = Files.newDirectoryStream(directory, UNCLEAN + "*")) {
            for (Path copy : old) {
                if (!Files.isDirectory(copy)) {
                    continue; // an operator archived this copy
                }
                try (DirectoryStream<Path> files = Files.newDirectoryStream(copy)) {
                    for (Path each : files) {
                        Files.delete(each);
                    }
                }
                Files.delete(copy);
            }
        }
    }

    /** Returns the latest modification time of the files, which distinguishes copies without needing a clock. */
    private Instant lastModified() throws IOException {
        Instant last = Instant.EPOCH;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "engine.*")) {
            for (Path each : files) {
                Instant written = Files.getLastModifiedTime(each).toInstant();
                last = written.isAfter(last) ? written : last;
            }
        }
        return last;
    }
}

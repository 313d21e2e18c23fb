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
 * The files of an H2 database. A cleanly closed file is trusted ({@link CleanStop}). Otherwise the file is rolled back
 * to its last savepoint ({@link RollbackJournal}) or, failing that, set aside.
 */
public final class H2Folder {

    private static final Logger LOG = LoggerFactory.getLogger(H2Folder.class);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String DAMAGED = "damaged-";
    private static final String UNCLEAN = "unclean-";

    private final Path folder;
    private final Path file;
    private final Path journal;
    private final CleanStop stop;

    public H2Folder(Path folder) {
        this.folder = folder;
        this.file = folder.resolve("engine.mv.db");
        this.journal = folder.resolve("engine.journal");
        this.stop = new CleanStop(file);
    }

    /** Returns the JDBC URL, without settings. */
    public String url() {
        return "jdbc:h2:file:" + JournaledPath.name(folder.resolve("engine"));
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Returns whether the file is absent or can be trusted without recovery. */
    public boolean wasClosed() {
        return stop.isBelieved();
    }

    /** Returns whether opening the database may find usable data. */
    public boolean mayGoOn() {
        return exists() && (wasClosed() || Files.exists(journal));
    }

    /** Returns whether H2 failed because another process has the file open. */
    public static boolean isInUse(SQLException refusal) {
        return refusal.getErrorCode() == ErrorCode.DATABASE_ALREADY_OPEN_1;
    }

    /** Returns whether any process has the file open. */
    public boolean isInUse() throws IOException {
        return stop.isInUse();
    }

    IllegalStateException inUse(Exception cause) {
        return new IllegalStateException("The database in " + folder + " is in use by another process", cause);
    }

    /** Leaves a consistent file, or none, for H2 to open, and starts journalling writes to it. */
    JournaledPath.Journaled take() throws IOException {
        Path real = Files.createDirectories(folder).toRealPath().resolve(file.getFileName());
        if (isInUse()) {
            throw inUse(null);
        }
        OptionalLong whole = !exists() ? OptionalLong.empty() : wasClosed() ? version() : rollBack();
        RollbackJournal writes = new RollbackJournal(journal);
        if (whole.isEmpty()) {
            writes.delete();
        } else {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                writes.save(channel, whole.getAsLong());
            } catch (IOException full) {
                writes.delete(); // a node with a full disk still starts, to serve reads
            }
        }
        stop.opening();
        return JournaledPath.of(real, writes);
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
        if (saved.isPresent() && saved.equals(version())) {
            LOG.warn(
                    "Unclean shutdown detected. The database in {} was rolled back to its last savepoint, and the"
                            + " rest is replayed from the ledger; nothing is lost",
                    folder);
            return saved;
        }
        deleteUnclean();
        LOG.warn(
                "Unclean shutdown detected, and the database in {} has no usable savepoint."
                        + " It was moved to {} and is rebuilt from the ledger; nothing is lost",
                folder,
                moveAside(UNCLEAN));
        return OptionalLong.empty();
    }

    /** Returns the store version in the file; empty if H2 cannot read it. */
    private OptionalLong version() {
        SingleFileStore bytes = new SingleFileStore(new HashMap<>()); // H2 does not always close its own file store on failure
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
    void closed() throws IOException {
        stop.closed();
        if (wasClosed()) {
            Files.deleteIfExists(journal);
        }
    }

    /** Moves the damaged files aside, so that the next open creates an empty database. */
    public void moveDamagedAside(Exception why) throws IOException {
        LOG.warn(
                "The database in {} cannot be opened ({}); it was moved to {} and is rebuilt from the ledger",
                folder,
                why.getMessage(),
                moveAside(DAMAGED));
    }

    /** Preserves the files for inspection. All damaged copies are retained, but only the newest unclean one. */
    private Path moveAside(String kind) throws IOException {
        Path aside = folder.resolve(kind + STAMP.format(lastWritten()) + "-"
                + UUID.randomUUID().toString().substring(0, 4));
        Files.createDirectories(aside);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "engine.*")) {
            for (Path each : files) {
                Files.move(each, aside.resolve(each.getFileName()));
            }
        }
        return aside;
    }

    private void deleteUnclean() throws IOException {
        try (DirectoryStream<Path> old = Files.newDirectoryStream(folder, UNCLEAN + "*")) {
            for (Path kept : old) {
                if (!Files.isDirectory(kept)) {
                    continue; // an operator archived this copy
                }
                try (DirectoryStream<Path> files = Files.newDirectoryStream(kept)) {
                    for (Path each : files) {
                        Files.delete(each);
                    }
                }
                Files.delete(kept);
            }
        }
    }

    /** Returns the latest modification time of the files, which distinguishes copies without needing a clock. */
    private Instant lastWritten() throws IOException {
        Instant last = Instant.EPOCH;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "engine.*")) {
            for (Path each : files) {
                Instant written = Files.getLastModifiedTime(each).toInstant();
                last = written.isAfter(last) ? written : last;
            }
        }
        return last;
    }
}

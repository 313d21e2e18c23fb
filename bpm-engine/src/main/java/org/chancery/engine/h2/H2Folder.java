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
 * The files of an H2 database, and what of them is believed: a file that was closed in peace ({@link CleanStop}), else its
 * last save point ({@link RollbackJournal}), else nothing.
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

    /** Its JDBC address, without settings. */
    public String url() {
        return "jdbc:h2:file:" + JournaledPath.name(folder.resolve("engine"));
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Whether the file, if there is one, can be believed as it lies. */
    public boolean wasClosed() {
        return stop.isBelieved();
    }

    /** Whether an opening may find something to believe. */
    public boolean mayGoOn() {
        return exists() && (wasClosed() || Files.exists(journal));
    }

    /** Whether H2 refused because another process has the file open. */
    public static boolean isInUse(SQLException refusal) {
        return refusal.getErrorCode() == ErrorCode.DATABASE_ALREADY_OPEN_1;
    }

    /** Whether this or another process has the file open. */
    public boolean isInUse() throws IOException {
        return stop.isInUse();
    }

    IllegalStateException inUse(Exception cause) {
        return new IllegalStateException("The database in " + folder + " is in use by another process", cause);
    }

    /** Leaves a file that is whole, or none, for H2 to open; what H2 writes then can be taken back. */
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
                writes.delete(); // a node without room starts all the same, for reading
            }
        }
        stop.opening();
        return JournaledPath.of(real, writes);
    }

    /** H2 looks for the newest version that is complete, and would take one between two save points without a word. */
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

    /** What H2 finds in the file; nothing if it cannot read it. */
    private OptionalLong version() {
        SingleFileStore bytes = new SingleFileStore(new HashMap<>()); // H2 does not close its own after each failure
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

    /** H2 has let go of the file. */
    void closed() throws IOException {
        stop.closed();
        if (wasClosed()) {
            Files.deleteIfExists(journal);
        }
    }

    /** Leaves no database, so that the next opening makes an empty one. */
    public void moveDamagedAside(Exception why) throws IOException {
        LOG.warn(
                "The database in {} cannot be opened ({}); it was moved to {} and is rebuilt from the ledger",
                folder,
                why.getMessage(),
                moveAside(DAMAGED));
    }

    /** Keeps the files for whoever wants to look at them: all that were damaged, of the unclean ones the newest. */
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
                    continue; // somebody packed one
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

    /** When the damaged files were last written: what tells two of them apart, and needs no clock. */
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

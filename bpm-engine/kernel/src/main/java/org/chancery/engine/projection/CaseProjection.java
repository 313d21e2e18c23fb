package org.chancery.engine.projection;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.sql.ProjectionQuery;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Projects the ledger into tables for lists, searches and statistics, which cover open and archived cases. A module
 * declares them in {@code schema/MODULE/projection.sql}: each receives the changes of the gated or history table of the
 * same name, in the columns that it declares. Archiving deletes nothing from them.
 *
 * <p>A query first projects what the database has applied, so callers see their own writes. A file that is missing,
 * damaged or altered is rebuilt. Without {@link #start}, the tables are held in memory. Thread-safe.
 */
public final class CaseProjection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CaseProjection.class);

    /** Takes the place of a record id when the marker of a clean close is encrypted. */
    private static final UUID MARKER_ID = new UUID(0, 0);

    private static final int BATCH_LEAVES = 500;
    private static final int MAX_LEADER_LAG = 20 * BATCH_LEAVES;
    private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(2);
    private static final Duration VERIFY_INTERVAL = Duration.ofDays(1);
    /** Well below a day, because a node may be restarted every night. */
    private static final Duration FIRST_VERIFY_DELAY = Duration.ofHours(4);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

    /** Verification pauses for this long after each row, on average, which is about twice the time of the row. */
    private static final long PAUSE_NANOS_PER_ROW = 10_000;

    private static final int ROWS_PER_PAUSE = 1_000;

    private static final Set<SQLiteErrorCode> DAMAGE =
            Set.of(SQLiteErrorCode.SQLITE_CORRUPT, SQLiteErrorCode.SQLITE_NOTADB);

    /**
     * What one leaf changes.
     *
     * @param images changes of gated tables and of the history
     * @param historyRoots the root process instances whose history it changes
     * @param archivedRoots the root process instances of the cases that it archives
     */
    public record LeafChanges(List<RowImage> images, Set<String> historyRoots, Set<String> archivedRoots) {}

    private final Ledger ledger;
    private final LongFunction<Optional<LeafChanges>> source;
    private final LongSupplier appliedSize;
    private final ReentrantLock writeLock = new ReentrantLock(true);

    private volatile Optional<Path> path = Optional.empty();
    private volatile List<ScheduledExecutorService> executors = List.of();
    private volatile ProjectionFile file;
    private volatile boolean verified;
    private volatile boolean closed;
    private volatile String loggedFailure;

    /** @param appliedSize supplies the highest leaf that the database has applied, plus one */
    public CaseProjection(Ledger ledger, LongFunction<Optional<LeafChanges>> source, LongSupplier appliedSize) {
        this.ledger = ledger;
        this.source = source;
        this.appliedSize = appliedSize;
    }

    /**
     * Stores the projection in a file, and follows the ledger in the background. Call it before any query. The whole
     * file is verified once a day, and now unless it is exactly as the last {@link #close} left it.
     */
    public void start(Path target) {
        path = Optional.of(target);
        verified = !Files.exists(target) || isAsClosed(target);
        executors =
                List.of(DaemonThreads.scheduler("case-projection"), DaemonThreads.scheduler("case-projection-check"));
        long follow = FOLLOW_INTERVAL.toMillis();
        executors.getFirst().scheduleWithFixedDelay(this::follow, follow, follow, TimeUnit.MILLISECONDS);
        long daily = VERIFY_INTERVAL.toSeconds();
        executors
                .getLast()
                .scheduleWithFixedDelay(this::verify, FIRST_VERIFY_DELAY.toSeconds(), daily, TimeUnit.SECONDS);
        executors.getLast().scheduleWithFixedDelay(this::verifyOnce, 0, RETRY_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Runs a query that sees all changes that the database has applied.
     *
     * @throws EngineException.NotCurrent if the projection is being rebuilt, or cannot be written
     */
    public <T> T query(ProjectionQuery<T> query) {
        return read(advanceTo(appliedSize.getAsLong()), query);
    }

    /**
     * Runs a query that needs only the archived cases, which usually requires no projecting.
     *
     * @param archiveRecords the number of archive records that the caller's transaction sees
     */
    public <T> T queryArchived(long archiveRecords, ProjectionQuery<T> query) {
        ProjectionFile current = file;
        return read(
                current != null && current.archiveRecords() >= archiveRecords
                        ? current
                        : advanceTo(ledger.head().size()),
                query);
    }

    /** Returns false while the file may have been edited while it was closed. Nothing may then be changed on its word. */
    public boolean isVerified() {
        return verified || path.isEmpty();
    }

    /** Returns the error for a change that must wait for {@link #isVerified}. */
    public static EngineException.NotCurrent notVerified() {
        return new EngineException.NotCurrent(new IllegalStateException("the case projection is being verified"));
    }

    /** Returns whether the file is being verified or rebuilt, or cannot be written, so that another node should lead. Does not block. */
    public boolean isRecovering() {
        return !isVerified() || path.isPresent() && file != null && lag() > MAX_LEADER_LAG;
    }

    private long lag() {
        ProjectionFile current = file;
        return Math.max(0, appliedSize.getAsLong() - (current == null ? 0 : current.size()));
    }

    private <T> T read(ProjectionFile current, ProjectionQuery<T> query) {
        try {
            return path.isPresent() ? current.read(query) : readInMemory(current, query);
        } catch (SQLException | EngineException.Failed e) {
            if (isDamage(e) || isDamage(e.getCause())) {
                discard(current, e);
            } else if (e instanceof EngineException.Failed failed && current == file) {
                throw failed;
            }
            throw new EngineException.NotCurrent(e);
        }
    }

    /** A database in memory has only the writer's connection. */
    private <T> T readInMemory(ProjectionFile current, ProjectionQuery<T> query) throws SQLException {
        writeLock.lock();
        try {
            return current.read(query);
        } finally {
            writeLock.unlock();
        }
    }

    /** After a power failure, the ledger's store lacks its last leaves until Raft has applied them again. */
    private boolean isLedgerIncomplete() {
        return appliedSize.getAsLong() > ledger.head().size();
    }

    private ProjectionFile advanceTo(long size) {
        if (file == null && isLedgerIncomplete()) { // a healthy file would seem to be ahead of the ledger
            throw new EngineException.NotCurrent(new IllegalStateException("the ledger is behind the database"));
        }
        long target = Math.min(size, ledger.head().size());
        long deadline = System.nanoTime() + QUERY_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline && !closed) {
            Optional<ProjectionFile> reached = projectBatch(target).filter(current -> current.size() >= target);
            if (reached.isPresent()) {
                return reached.get();
            }
        }
        throw new EngineException.NotCurrent(
                new IllegalStateException("the case projection is " + lag() + " leaves behind"));
    }

    /** @return empty if the file was discarded */
    private Optional<ProjectionFile> projectBatch(long target) {
        writeLock.lock();
        try {
            if (closed) {
                return Optional.empty();
            }
            if (file == null) {
                path.ifPresent(CaseProjection::createParent);
                file = new ProjectionFile(ledger, path);
            }
            file.advanceTo(Math.min(target, file.size() + BATCH_LEAVES), source);
            loggedFailure = null;
            return Optional.of(file);
        } catch (SQLException | RuntimeException e) {
            if (isDamage(e)) {
                discard(file, e);
                return Optional.empty();
            }
            closeFile(); // its buffers and its hash are ahead of its rows
            verified = false; // opening it again would not reveal another program's edit
            if (!Objects.equals(loggedFailure, e.toString())) {
                loggedFailure = e.toString();
                LOG.error(
                        "The case projection cannot be written, so lists and searches are unavailable. Nothing is lost,"
                                + " and it resumes automatically: {}",
                        loggedFailure);
            }
            throw new EngineException.NotCurrent(e);
        } finally {
            writeLock.unlock();
        }
    }

    private static boolean isDamage(Throwable failure) {
        return failure instanceof ProjectionFile.AlteredException
                || failure instanceof SQLiteException sqlite
                        && (DAMAGE.contains(SQLiteErrorCode.getErrorCode(sqlite.getErrorCode()))
                                || sqlite.getMessage().contains("no such table"));
    }

    private void discard(ProjectionFile damaged, Exception cause) {
        writeLock.lock();
        try {
            if (damaged == file && !closed) {
                LOG.warn("Rebuilding the case projection from the ledger: {}", cause.getMessage());
                clear();
            }
        } finally {
            writeLock.unlock();
        }
    }

    /** Deletes all rows, so that they are projected again. */
    public void clear() {
        writeLock.lock();
        try {
            closeFile();
            if (path.isPresent()) {
                for (String suffix : List.of("", "-wal", "-shm")) {
                    Files.deleteIfExists(Path.of(path.get() + suffix));
                }
            }
            verified = true;
        } catch (IOException e) {
            throw new EngineException.NotCurrent(e);
        } finally {
            writeLock.unlock();
        }
    }

    private void follow() {
        try {
            advanceTo(appliedSize.getAsLong());
        } catch (RuntimeException e) {
            LOG.debug("The case projection has not caught up", e);
        }
    }

    private void verifyOnce() {
        if (!verified && loggedFailure == null && !isLedgerIncomplete()) {
            verify();
        }
    }

    private void verify() {
        ProjectionFile current = null;
        try {
            current = advanceTo(0);
            long[] rows = {0};
            current.verify(() -> {
                if (closed) {
                    throw new CancellationException();
                }
                if (++rows[0] % ROWS_PER_PAUSE == 0) {
                    LockSupport.parkNanos(ROWS_PER_PAUSE * PAUSE_NANOS_PER_ROW);
                }
            });
            markVerified(current);
        } catch (SQLException | RuntimeException e) {
            if (isDamage(e)) {
                discard(current, e);
            } else if (!closed) {
                LOG.warn("The case projection could not be verified: {}", e.toString());
            }
        }
    }

    private void markVerified(ProjectionFile checked) {
        writeLock.lock();
        try {
            verified |= checked == file;
        } finally {
            writeLock.unlock();
        }
    }

    private void closeFile() {
        ProjectionFile open = file;
        file = null;
        try (open) {
            LOG.debug("Closing the case projection");
        } catch (SQLException e) {
            LOG.warn("The case projection was not closed cleanly: {}", e.getMessage());
        }
    }

    private static void createParent(Path target) {
        try {
            Files.createDirectories(target.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isAsClosed(Path target) {
        try {
            byte[] described = ledger.cipher().decrypt(MARKER_ID, Files.readAllBytes(closedMarker(target)));
            return Arrays.equals(described, describe(target)) && Files.deleteIfExists(closedMarker(target));
        } catch (IOException | RuntimeException unclean) {
            return false;
        }
    }

    private static Path closedMarker(Path target) {
        return Path.of(target + ".closed");
    }

    /** Uses the time of the last status change where there is one, because a program cannot set it. */
    private static byte[] describe(Path target) throws IOException {
        boolean unix = target.getFileSystem().supportedFileAttributeViews().contains("unix");
        Object changed = Files.getAttribute(target, unix ? "unix:ctime" : "lastModifiedTime");
        return (Files.size(target) + " " + changed + " " + Files.exists(Path.of(target + "-wal")))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        closed = true;
        executors.forEach(ScheduledExecutorService::shutdown);
        executors.forEach(ScheduledExecutorService::close);
        writeLock.lock();
        try {
            boolean intact = verified && file != null && file.isUnchanged();
            closeFile();
            if (intact && path.isPresent()) {
                Files.write(closedMarker(path.get()), ledger.cipher().encrypt(MARKER_ID, describe(path.get())));
            }
        } catch (IOException | LedgerException e) {
            LOG.info("The case projection will be verified at the next start: {}", e.toString());
        } finally {
            writeLock.unlock();
        }
    }
}

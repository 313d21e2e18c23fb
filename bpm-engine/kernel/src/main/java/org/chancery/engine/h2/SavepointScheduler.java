package org.chancery.engine.h2;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.db.Store;
import org.h2.mvstore.tx.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates savepoints periodically on its own thread. It pauses writers, flushes all tables in a consistent state and
 * records that state in the journal. The savepoint number is the version of H2's store.
 */
final class SavepointScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SavepointScheduler.class);

    /** Maximum time that new writers are blocked while active ones finish. */
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The originally opened store. If H2 aborts and reopens the file, it may be inconsistent and gets no savepoints.
     */
    private final Store store;

    private final JournaledPath.JournaledFile file;
    private final H2WriterTracker writers;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread;
    private IOException failure;

    /** @param connection keeps the database open until this is closed */
    SavepointScheduler(
            Connection connection, JournaledPath.JournaledFile file, H2WriterTracker writers, Duration interval)
            throws SQLException {
        this.store = ((SessionLocal) connection.unwrap(JdbcConnection.class).getSession())
                .getDatabase()
                .getStore();
        this.file = file;
        this.writers = writers;
        this.thread = DaemonThreads.named("save-points").start(() -> run(interval));
    }

    private void run(Duration interval) {
        try {
            while (!stop.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
                if (store.getMvStore().isClosed()) {
                    LOG.warn(
                            "H2 closed its file after an error (see engine.trace.db), so no more savepoints are created."
                                    + " Nothing is lost; restart this node soon to recover from the last one");
                    return;
                }
                try {
                    createSavepoint();
                } catch (IOException | MVStoreException e) {
                    LOG.debug("Savepoint skipped; crash recovery will replay more records", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return whether the savepoint now includes all earlier commits */
    synchronized boolean createSavepoint() throws IOException, InterruptedException {
        MVStore mvStore = store.getMvStore();
        mvStore.commit();
        if (!file.journal().isDirty()) {
            return true;
        }
        mvStore.sync(); // do most of the I/O before pausing writers
        if (!writers.pause(PAUSE_TIMEOUT)) {
            return false;
        }
        try {
            if (store.getTransactionStore().getOpenTransactions().stream().anyMatch(Transaction::hasChanges)) {
                return false; // a connection outside the pool is writing
            }
            mvStore.commit();
            failure = null;
            mvStore.executeFilestoreOperation(() -> save(mvStore.getCurrentVersion()));
        } finally {
            writers.resume();
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    /** Runs while H2 is flushed and idle. Must not throw, or H2 would abort the file. */
    private void save(long version) {
        try {
            if (store.getMvStore().getPanicException() == null) { // otherwise the file lacks this version
                file.journal().createSavepoint(file.channel(), version);
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    /** Stops the thread without interrupting it, because an interrupt would close the shared file channel. */
    @Override
    public void close() {
        stop.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package org.chancery.engine.h2;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.db.Store;
import org.h2.mvstore.tx.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Now and then, on a thread of its own, makes the file whole and has its journal keep that: while nobody writes, all tables
 * reach the file as they are at one moment. A save point's number is the version of H2's store.
 */
final class SavePoints implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SavePoints.class);

    /** How long writers are held up at most for those before them. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Of one opening: H2 opens a file again that it has given up, torn as it is, and that gets no save point. */
    private final Store store;

    private final JournaledPath.Journaled file;
    private final Writers writers;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread;
    private IOException failure;

    /** @param open keeps the database open until this is closed */
    SavePoints(Connection open, JournaledPath.Journaled file, Writers writers, Duration each) throws SQLException {
        this.store = ((SessionLocal) open.unwrap(JdbcConnection.class).getSession())
                .getDatabase()
                .getStore();
        this.file = file;
        this.writers = writers;
        this.thread = Thread.ofPlatform().name("save-points").daemon().start(() -> run(each));
    }

    private void run(Duration each) {
        try {
            while (!stop.await(each.toNanos(), TimeUnit.NANOSECONDS)) {
                if (store.getMvStore().isClosed()) {
                    LOG.warn(
                            "H2 closed its file after an error (see engine.trace.db), so no more savepoints are created."
                                    + " Nothing is lost; restart this node soon to recover from the last one");
                    return;
                }
                try {
                    take();
                } catch (IOException | MVStoreException e) {
                    LOG.debug("Savepoint skipped; crash recovery will replay more records", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return whether the save point now has all that was committed before */
    synchronized boolean take() throws IOException, InterruptedException {
        MVStore versions = store.getMvStore();
        versions.commit();
        if (!file.journal().isBehind()) {
            return true;
        }
        versions.sync(); // most of the work is done before anybody waits
        if (!writers.pause(PATIENCE)) {
            return false;
        }
        try {
            if (store.getTransactionStore().getOpenTransactions().stream().anyMatch(Transaction::hasChanges)) {
                return false; // a connection beside the pool
            }
            versions.commit();
            failure = null;
            versions.executeFilestoreOperation(() -> save(versions.getCurrentVersion()));
        } finally {
            writers.resume();
        }
        if (failure != null) {
            throw failure;
        }
        return true;
    }

    /** H2 has written all that it had begun, and waits. It would give the file up for an exception. */
    private void save(long version) {
        try {
            if (store.getMvStore().getPanicException() == null) { // or the file lacks this version
                file.journal().save(file.channel(), version);
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    /** The thread is never interrupted: the file would be closed for everybody. */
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

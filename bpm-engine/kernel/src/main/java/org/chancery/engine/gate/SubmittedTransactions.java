package org.chancery.engine.gate;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.sql.CommitRejectedException;

/**
 * A standby's transactions whose records are on their way to the leader. Each keeps its locks and commits itself, so
 * replay must wait for it instead of applying its record. Thread-safe.
 */
public final class SubmittedTransactions {
    private final Map<UUID, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
    private final ReadWriteLock admission = new ReentrantReadWriteLock();

    /** Work that may fail in the database. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws SQLException;
    }

    <T> T run(UUID record, Work<T> commit) throws SQLException {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        if (!admission.readLock().tryLock()) {
            throw new CommitRejectedException(new EngineException.NotCurrent(null));
        }
        running.put(record, ended);
        try {
            return commit.run();
        } finally {
            running.remove(record, ended);
            ended.complete(null);
            admission.readLock().unlock();
        }
    }

    /** Waits until the transaction of this record, if there is one, has committed or failed. */
    public void await(UUID record) {
        Optional.ofNullable(running.get(record)).ifPresent(CompletableFuture::join);
    }

    /** Runs work after all have ended, and rejects new ones meanwhile. */
    public <T> T exclude(Work<T> work) throws SQLException {
        admission.writeLock().lock();
        try {
            return work.run();
        } finally {
            admission.writeLock().unlock();
        }
    }
}

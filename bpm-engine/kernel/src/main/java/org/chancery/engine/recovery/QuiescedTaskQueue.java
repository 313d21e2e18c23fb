package org.chancery.engine.recovery;

import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.chancery.engine.api.EngineException;

/** Queues tasks until the database has no commits in flight. */
public final class QuiescedTaskQueue {

    private static final long TIMEOUT_SECONDS = 30;

    private final Queue<PendingTask<?>> queue = new ConcurrentLinkedQueue<>();

    /** A task that needs exclusive access to the database. */
    @FunctionalInterface
    public interface Task<T> {
        T run() throws SQLException;
    }

    private record PendingTask<T>(Task<T> task, CompletableFuture<T> done) {
        void run() {
            try {
                done.complete(task.run());
            } catch (SQLException | RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Runs the queued tasks. The database must be quiesced. */
    void runAll() {
        for (PendingTask<?> next = queue.poll(); next != null; next = queue.poll()) {
            next.run();
        }
    }

    /** @param wake wakes the thread that quiesces the database */
    <T> T submitAndWait(Task<T> task, Runnable wake) {
        PendingTask<T> pending = new PendingTask<>(task, new CompletableFuture<>());
        queue.add(pending);
        wake.run();
        try {
            return pending.done().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            if (queue.remove(pending)) {
                throw new EngineException.NotCurrent(e);
            }
            return join(pending.done());
        } catch (ExecutionException e) {
            return join(pending.done());
        } catch (InterruptedException e) {
            queue.remove(pending);
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }

    /** Waits for a task that has already started. */
    private static <T> T join(CompletableFuture<T> done) {
        try {
            return done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof EngineException rejection
                    ? rejection
                    : new EngineException.Failed("exclusive database task failed: " + e.getCause(), e.getCause());
        }
    }
}

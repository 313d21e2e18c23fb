package org.chancery.engine.replay;

import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.chancery.engine.EngineException;

/** Queues tasks until the database has no commits in flight. */
public final class Resting {

    private static final long PATIENCE_SECONDS = 30;

    private final Queue<Waiting<?>> waiting = new ConcurrentLinkedQueue<>();

    /** A task that needs exclusive access to the database. */
    @FunctionalInterface
    public interface Use<T> {
        T run() throws SQLException;
    }

    private record Waiting<T>(Use<T> use, CompletableFuture<T> done) {
        void run() {
            try {
                done.complete(use.run());
            } catch (SQLException | RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Runs the queued tasks. The database must be quiesced. */
    void use() {
        for (Waiting<?> next = waiting.poll(); next != null; next = waiting.poll()) {
            next.run();
        }
    }

    /** @param wake wakes the thread that quiesces the database */
    <T> T await(Use<T> use, Runnable wake) {
        Waiting<T> mine = new Waiting<>(use, new CompletableFuture<>());
        waiting.add(mine);
        wake.run();
        try {
            return mine.done().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            if (waiting.remove(mine)) {
                throw new EngineException.NotCurrent(e);
            }
            return joined(mine.done());
        } catch (ExecutionException e) {
            return joined(mine.done());
        } catch (InterruptedException e) {
            waiting.remove(mine);
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }

    /** Waits for a task that has already started. */
    private static <T> T joined(CompletableFuture<T> done) {
        try {
            return done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof EngineException refusal
                    ? refusal
                    : new EngineException.Failed("exclusive database task failed: " + e.getCause(), e.getCause());
        }
    }
}

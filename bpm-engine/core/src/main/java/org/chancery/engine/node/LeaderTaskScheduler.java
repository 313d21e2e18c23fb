package org.chancery.engine.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs background tasks on the leader: once when it becomes writable, then every few seconds. */
public final class LeaderTaskScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderTaskScheduler.class);

    private final List<Runnable> tasks;
    private final ScheduledExecutorService executor;
    private volatile boolean open;

    /** @param tasks each must be safe to run again at any time */
    LeaderTaskScheduler(List<Runnable> tasks, Duration interval) {
        this.tasks = List.copyOf(tasks);
        this.executor = DaemonThreads.scheduler("leader-tasks");
        executor.scheduleWithFixedDelay(this::runAll, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Enables the tasks and triggers a run to pick up pending work. */
    public void onGateOpened() {
        open = true;
        trigger();
    }

    /** Requests a run without waiting for the next interval. Returns immediately. */
    public void trigger() {
        try {
            executor.execute(this::runAll);
        } catch (RejectedExecutionException closed) {
            LOG.debug("The leader task scheduler is shut down", closed);
        }
    }

    /** Runs all tasks once, after any run in progress, and waits for them. Does nothing unless this node may write. */
    public void runAndWait() {
        CompletableFuture.runAsync(this::runAll, executor).join();
    }

    public void onGateClosed() {
        open = false;
    }

    /**
     * Runs all tasks on this thread, for a manually driven engine that is never {@linkplain #onGateOpened() enabled}.
     */
    public void runOnCallerThread() {
        tasks.forEach(LeaderTaskScheduler::runSafely);
    }

    private void runAll() {
        for (Runnable task : tasks) {
            if (open) {
                runSafely(task);
            }
        }
    }

    private static void runSafely(Runnable task) {
        try {
            task.run();
        } catch (EngineException e) {
            LOG.info("{} will be retried: {}", task.getClass().getSimpleName(), e.toString());
        } catch (RuntimeException e) { // an uncaught exception would cancel later runs
            LOG.error("{} failed and will be retried", task.getClass().getSimpleName(), e);
        }
    }

    @Override
    public void close() {
        open = false;
        executor.shutdown();
    }
}

package org.chancery.engine.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prefetches data that users would otherwise wait for, at start-up and every few seconds on every node. It has its own
 * thread, because the first run could delay the {@link org.chancery.engine.node.LeaderTaskScheduler} too long.
 */
public final class CachePrefetcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CachePrefetcher.class);
    private static final long INTERVAL_SECONDS = 5;

    /** A read-only task. Data that it fails to load is loaded on demand, and that caller gets any error. */
    @FunctionalInterface
    interface Task {
        /** @param shouldContinue must be polled between steps, because the thread is never interrupted */
        void run(BooleanSupplier shouldContinue);
    }

    private final List<Task> tasks = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService executor = DaemonThreads.scheduler("read-ahead");

    void add(Task task) {
        tasks.add(task);
    }

    /** Starts prefetching and returns immediately. */
    public void start() {
        executor.scheduleWithFixedDelay(() -> tasks.forEach(this::runSafely), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void runSafely(Task task) {
        try {
            task.run(() -> !executor.isShutdown());
        } catch (RuntimeException e) { // an uncaught exception would cancel later runs
            LOG.debug("Prefetching failed and will be retried", e);
        }
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}

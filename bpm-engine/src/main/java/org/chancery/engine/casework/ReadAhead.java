package org.chancery.engine.casework;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prefetches data that users would otherwise wait for, at start-up and every few seconds on every node. It has its own
 * thread, because the first run could delay the {@link Rounds} too long.
 */
public final class ReadAhead implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);
    private static final long BETWEEN_SECONDS = 5;

    /** A read-only task. Data that it fails to load is loaded on demand, and that caller gets any error. */
    @FunctionalInterface
    interface Reading {
        /** @param wanted must be polled between steps, because the thread is never interrupted */
        void read(BooleanSupplier wanted);
    }

    private final List<Reading> readings = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            reading -> Thread.ofPlatform().daemon().name("read-ahead").unstarted(reading));

    void add(Reading reading) {
        readings.add(reading);
    }

    /** Starts prefetching and returns immediately. */
    public void begin() {
        thread.scheduleWithFixedDelay(() -> readings.forEach(this::read), 0, BETWEEN_SECONDS, TimeUnit.SECONDS);
    }

    private void read(Reading reading) {
        try {
            reading.read(() -> !thread.isShutdown());
        } catch (RuntimeException e) { // an uncaught exception would cancel later runs
            LOG.debug("Prefetching failed and will be retried", e);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}

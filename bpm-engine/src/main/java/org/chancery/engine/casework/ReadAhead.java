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
 * Reads what people would otherwise wait for: from a node's start on and every few seconds, whether it leads or not. It
 * has a thread of its own, since the first reading may take longer than {@link Rounds} can wait.
 */
public final class ReadAhead implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);
    private static final long BETWEEN_SECONDS = 5;

    /** Writes nothing. What it fails to read is read by whoever needs it, and they are told why. */
    @FunctionalInterface
    interface Reading {
        /** @param wanted to be asked between its steps: its thread is never interrupted */
        void read(BooleanSupplier wanted);
    }

    private final List<Reading> readings = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            reading -> Thread.ofPlatform().daemon().name("read-ahead").unstarted(reading));

    void add(Reading reading) {
        readings.add(reading);
    }

    /** Returns at once. */
    public void begin() {
        thread.scheduleWithFixedDelay(() -> readings.forEach(this::read), 0, BETWEEN_SECONDS, TimeUnit.SECONDS);
    }

    private void read(Reading reading) {
        try {
            reading.read(() -> !thread.isShutdown());
        } catch (RuntimeException e) { // or no further one would follow
            LOG.debug("Prefetching failed and will be retried", e);
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}

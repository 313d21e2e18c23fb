package org.chancery.engine.casework;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs background tasks on the leader: once when it becomes writable, then every few seconds. */
public final class Rounds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);

    private final List<Runnable> stops;
    private final ScheduledExecutorService rounds;
    private volatile boolean open;

    /** @param stops each must be safe to run again at any time */
    Rounds(List<Runnable> stops, Duration interval) {
        this.stops = List.copyOf(stops);
        this.rounds = Executors.newSingleThreadScheduledExecutor(
                round -> Thread.ofPlatform().daemon().name("rounds").unstarted(round));
        rounds.scheduleWithFixedDelay(this::round, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Enables the tasks and triggers a run to pick up pending work. */
    public void opened() {
        open = true;
        soon();
    }

    /** Requests a run without waiting for the next interval. Returns immediately. */
    public void soon() {
        try {
            rounds.execute(this::round);
        } catch (RejectedExecutionException closed) {
            LOG.debug("The leader task scheduler is shut down", closed);
        }
    }

    /** Runs all tasks once, after any run in progress, and waits for them. Does nothing unless this node may write. */
    public void runAndWait() {
        CompletableFuture.runAsync(this::round, rounds).join();
    }

    public void closed() {
        open = false;
    }

    /** Runs all tasks on this thread, for a manually driven engine that is never {@linkplain #opened() enabled}. */
    void byHand() {
        stops.forEach(Rounds::stop);
    }

    private void round() {
        for (Runnable stop : stops) {
            if (open) {
                stop(stop);
            }
        }
    }

    private static void stop(Runnable stop) {
        try {
            stop.run();
        } catch (EngineException e) {
            LOG.info("{} will be retried: {}", stop.getClass().getSimpleName(), e.toString());
        } catch (RuntimeException e) { // an uncaught exception would cancel later runs
            LOG.error("{} failed and will be retried", stop.getClass().getSimpleName(), e);
        }
    }

    @Override
    public void close() {
        open = false;
        rounds.shutdown();
    }
}

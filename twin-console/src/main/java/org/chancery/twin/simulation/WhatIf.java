package org.chancery.twin.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.twin.Forecasts.Outcome;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.SimulatedCity.Way;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Simulates each plan in its own SUMO process, starting from the saved state. Runs one comparison at a time. */
final class WhatIf implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WhatIf.class);
    private static final String STATE = "state.xml";
    private static final int SHORTEST = 60;
    private static final int LONGEST = 30 * 60;
    private static final long WAIT_SECONDS = 60;

    private final Semaphore turn = new Semaphore(1, true);
    private volatile boolean closed;

    /**
     * @param save writes the simulation state, if any, to the named file
     * @return empty if there is no state, SUMO fails, or other comparisons block this one for a minute
     */
    List<Outcome> compare(Function<String, Optional<Run.Saved>> save, Duration horizon) {
        int seconds = Math.clamp(horizon.toSeconds(), SHORTEST, LONGEST);
        try {
            if (!turn.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("Forecast skipped: too many concurrent requests");
                return List.of();
            }
            try {
                Optional<Run.Saved> saved = save.apply(STATE);
                return saved.isEmpty() ? List.of() : tryAll(saved.get(), seconds);
            } finally {
                turn.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | UncheckedIOException e) {
            if (!closed) {
                LOG.warn("Forecast failed: {}", e.getMessage());
            }
        }
        return List.of();
    }

    private List<Outcome> tryAll(Run.Saved saved, int seconds) throws InterruptedException, ExecutionException {
        List<Callable<Outcome>> forks = Stream.of(Plan.values())
                .<Callable<Outcome>>map(plan -> () -> tryOne(saved, plan, seconds))
                .toList();
        try (ExecutorService cores = Executors.newFixedThreadPool(
                Math.min(forks.size(), Runtime.getRuntime().availableProcessors()),
                Thread.ofPlatform().name("city-forecast-", 1).daemon().factory())) {
            List<Outcome> outcomes = new ArrayList<>();
            for (Future<Outcome> fork : cores.invokeAll(forks)) {
                outcomes.add(fork.get());
            }
            return List.copyOf(outcomes);
        }
    }

    private Outcome tryOne(Run.Saved saved, Plan plan, int seconds) throws IOException, InterruptedException {
        try (Run run = Run.fork(saved, "forecast-" + plan)) {
            Map<String, String> settings = new LinkedHashMap<>(saved.settings());
            settings.putAll(Controls.of(plan));
            run.set(settings);
            for (int i = 0; i < seconds; i++) {
                if (closed || Thread.interrupted()) {
                    throw new InterruptedException("The forecast was cancelled");
                }
                run.step();
            }
            List<Trip> trips = run.trips();
            return new Outcome(
                    plan, Trip.mean(trips, Way.CORRIDOR), Trip.mean(trips, Way.CROSS), Trip.mean(trips, Way.BUS));
        }
    }

    /** Stops running forks within one step. */
    @Override
    public void close() {
        closed = true;
    }
}

package org.chancery.demo.town;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.demo.town.SimulatedCity.Trip;
import org.chancery.demo.town.SimulatedCity.TripType;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.twin.TrafficForecastService.Outcome;
import org.chancery.features.city.twin.TrafficForecastService.Plan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Simulates each plan in its own SUMO process, starting from the saved state. Runs one comparison at a time. */
final class TrafficForecaster implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TrafficForecaster.class);
    private static final String STATE_FILE = "state.xml";
    private static final int MIN_HORIZON_SECONDS = 60;
    private static final int MAX_HORIZON_SECONDS = 30 * 60;
    private static final long WAIT_SECONDS = 60;

    private final Semaphore permit = new Semaphore(1, true);
    private volatile boolean closed;

    /**
     * @param save writes the simulation state, if any, to the named file
     * @return empty if there is no state, SUMO fails, or other comparisons block this one for a minute
     */
    List<Outcome> compare(Function<String, Optional<SumoRun.Snapshot>> save, String corridor, Duration horizon) {
        int seconds = Math.clamp(horizon.toSeconds(), MIN_HORIZON_SECONDS, MAX_HORIZON_SECONDS);
        try {
            if (!permit.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("Forecast skipped: too many concurrent requests");
                return List.of();
            }
            try {
                Optional<SumoRun.Snapshot> snapshot = save.apply(STATE_FILE)
                        .filter(saved -> !saved.network()
                                .layout()
                                .corridorEdges(corridor)
                                .isEmpty());
                return snapshot.isEmpty() ? List.of() : simulateAll(snapshot.get(), corridor, seconds);
            } finally {
                permit.release();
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

    private List<Outcome> simulateAll(SumoRun.Snapshot snapshot, String corridor, int seconds)
            throws InterruptedException, ExecutionException {
        try (ExecutorService executor = Executors.newFixedThreadPool(
                Math.min(Plan.values().length, Runtime.getRuntime().availableProcessors()),
                DaemonThreads.numbered("city-forecast"))) {
            // Plans with equal settings share a fork, as on a corridor without bus lines or signs.
            Map<Map<String, String>, Future<List<Trip>>> bySettings = new HashMap<>();
            List<Future<List<Trip>>> forks = Stream.of(Plan.values())
                    .map(plan -> bySettings.computeIfAbsent(
                            snapshot.network().controls().settingsFor(corridor, plan),
                            settings -> executor.submit(() -> simulate(snapshot, corridor, plan, seconds))))
                    .toList();
            List<Outcome> outcomes = new ArrayList<>();
            for (Plan plan : Plan.values()) {
                List<Trip> trips = forks.get(plan.ordinal()).get();
                outcomes.add(new Outcome(
                        plan,
                        Trip.meanSeconds(trips, TripType.CORRIDOR),
                        Trip.meanSeconds(trips, TripType.CROSS),
                        Trip.meanSeconds(trips, TripType.BUS),
                        Trip.meanSeconds(trips)));
            }
            return List.copyOf(outcomes);
        }
    }

    private List<Trip> simulate(SumoRun.Snapshot snapshot, String corridor, Plan plan, int seconds)
            throws IOException, InterruptedException {
        try (SumoRun run = SumoRun.fork(snapshot, "forecast-" + plan)) {
            Map<String, String> settings = new LinkedHashMap<>(snapshot.settings());
            settings.putAll(snapshot.network().controls().settingsFor(corridor, plan));
            run.applySettings(settings);
            for (int i = 0; i < seconds; i++) {
                if (closed || Thread.interrupted()) {
                    throw new InterruptedException("The forecast was cancelled");
                }
                run.step();
            }
            return run.trips(corridor);
        }
    }

    /** Stops running forks within one step. */
    @Override
    public void close() {
        closed = true;
    }
}

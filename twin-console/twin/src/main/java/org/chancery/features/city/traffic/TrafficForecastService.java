package org.chancery.features.city.traffic;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.planning.Obstruction;
import org.chancery.features.city.planning.PlanningException;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.ledger.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forecasts traffic from the detectors' turning counts. A case's forecast is stored in the journal. An operator's what-if
 * question changes nothing, and its answer stays in this node's memory. Thread-safe.
 */
public final class TrafficForecastService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TrafficForecastService.class);

    /** Older counts are not used for a daily period. */
    private static final Duration MAX_COUNT_AGE = Duration.ofDays(14);

    /** The latest counts, with which a forecast for the present is made. */
    private static final Duration RECENT = Duration.ofMinutes(15);

    /** Further cases are told to try again. If they waited, they would hold up the twin's other jobs. */
    private static final int MAX_RUNNING = 2;

    private static final int MAX_REMEMBERED = 20;

    private final Supplier<Optional<TrafficModelFiles>> files;
    private final TrafficForecaster.Factory forecasters;
    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final Clock clock;
    private final ZoneId zone;
    private final Semaphore running = new Semaphore(MAX_RUNNING);
    private final ExecutorService whatIfExecutor = Executors.newVirtualThreadPerTaskExecutor();
    private final Cache<String, Future<ForecastDocument>> remembered =
            Caffeine.newBuilder().maximumSize(MAX_REMEMBERED).build();
    private Future<?> lastWhatIf = CompletableFuture.completedFuture("");

    /** @param readModel the unfiltered one */
    public TrafficForecastService(
            Supplier<Optional<TrafficModelFiles>> files,
            TrafficForecaster.Factory forecasters,
            TwinJournal journal,
            TwinReadModel readModel,
            Clock clock,
            ZoneId zone) {
        this.files = files;
        this.forecasters = forecasters;
        this.journal = journal;
        this.readModel = readModel;
        this.clock = clock;
        this.zone = zone;
    }

    /** Reads the model's files, so that a caller sees their present content. */
    public TrafficModel loadModel() throws IOException {
        return TrafficModel.read(files.get().orElseThrow(() -> new PlanningException("no-model", "")));
    }

    /**
     * Generates and forecasts plans, and stores the result. It blocks for minutes. Plans for the present cope with the
     * reported incidents, and may show diversions.
     *
     * @param subject a signal or corridor that the model must contain
     * @param period empty for the present
     * @return the hash of the {@link ForecastDocument}
     * @throws PlanningException with the reason why there is no forecast
     */
    public String forecastPlans(String subject, Optional<DailyPeriod> period) throws IOException {
        if (!running.tryAcquire()) {
            throw new PlanningException("busy", "");
        }
        try {
            return forecastAndStore(subject, period);
        } finally {
            running.release();
        }
    }

    private String forecastAndStore(String subject, Optional<DailyPeriod> period) throws IOException {
        TrafficModel model = loadModel();
        CityState city = readModel.now();
        if (!model.covers(subject, city)) {
            throw new PlanningException("outside", "");
        }
        CountedPeriod counted = findCounts(model, period);
        List<Obstruction> incidents = period.isEmpty() ? model.findIncidents(city) : List.of();
        TrafficForecast forecast = forecasters
                .create(model.network())
                .forecastPlans(
                        counted.counts,
                        model.controllers(),
                        incidents,
                        period.isEmpty() ? model.findDiversions(city) : List.of());
        String json = counted.toDocument(model, incidents, forecast).toJson();
        String hash = Sha256.base64Url(json);
        journal.append(List.of(new TwinEvent.DocumentStored(ForecastDocument.COLLECTION, hash, Optional.of(json))));
        return hash;
    }

    /**
     * Starts to forecast what happens if a road is closed, or its kerb lane is blocked.
     *
     * @return the id for {@link #find}
     * @throws EngineException.InvalidInput while this node works on another such question
     */
    public synchronized String startWhatIf(Actor actor, String road, boolean closed, Optional<DailyPeriod> period) {
        actor.requireRole("city.start-not-permitted", Actor.Role.CITY_OPERATOR);
        if (!lastWhatIf.isDone()) {
            throw new EngineException.InvalidInput("", "city.problem.forecast-busy", Map.of());
        }
        Future<ForecastDocument> answer = whatIfExecutor.submit(() -> {
            try {
                return forecastObstruction(road, closed, period);
            } catch (IOException | RuntimeException e) {
                LOG.warn("There is no forecast for {}: {}", road, e.toString());
                throw e;
            }
        });
        lastWhatIf = answer;
        String id = UUID.randomUUID().toString();
        remembered.put(id, answer);
        return id;
    }

    private ForecastDocument forecastObstruction(String road, boolean closed, Optional<DailyPeriod> period)
            throws IOException {
        TrafficModel model = loadModel();
        Obstruction obstruction = new Obstruction(
                model.network()
                        .roads()
                        .findEdge(road)
                        .orElseThrow(() -> new PlanningException("outside", ""))
                        .key(),
                closed);
        CountedPeriod counted = findCounts(model, period);
        return counted.toDocument(
                model,
                List.of(obstruction),
                forecasters.create(model.network()).forecastObstruction(counted.counts, obstruction));
    }

    /**
     * Returns a forecast, which may be unfinished or have failed with a {@link PlanningException}.
     *
     * @param id from {@link #startWhatIf}, or the hash of a stored forecast
     */
    public Optional<Future<ForecastDocument>> find(Actor actor, String id) {
        CityServices.requireReadAccess(actor);
        return Optional.ofNullable(remembered.getIfPresent(id))
                .or(() -> readModel
                        .document(ForecastDocument.COLLECTION, id)
                        .filter(json -> Sha256.base64Url(json).equals(id))
                        .map(json -> remembered.get(
                                id, _ -> CompletableFuture.completedFuture(ForecastDocument.parse(json)))));
    }

    private record CountedPeriod(ReadingWindow window, TurningCounts counts) {

        ForecastDocument toDocument(TrafficModel model, List<Obstruction> obstructions, TrafficForecast forecast) {
            return new ForecastDocument(model.fileHashes(), window, counts.toCsv(), obstructions, forecast);
        }
    }

    /** Returns the latest of the most complete counts that were taken under the normal timings. */
    private CountedPeriod findCounts(TrafficModel model, Optional<DailyPeriod> period) throws PlanningException {
        TrafficHistory history = new TrafficHistory(model, readModel);
        return period
                .map(daily -> daily.before(clock.instant(), MAX_COUNT_AGE, zone).toList())
                .orElseGet(() -> List.of(ReadingWindow.before(clock.instant().truncatedTo(ChronoUnit.SECONDS), RECENT)))
                .stream()
                .filter(window -> !history.hadPlan(window))
                .map(window -> new CountedPeriod(window, history.countTurns(window)))
                .filter(counted -> counted.counts.total() > 0)
                .max(Comparator.comparingInt((CountedPeriod counted) ->
                                counted.counts.counts().size())
                        .thenComparing(counted -> counted.window.from()))
                .orElseThrow(() -> new PlanningException("no-counts", ""));
    }

    @Override
    public void close() {
        whatIfExecutor.shutdownNow();
    }
}

package org.chancery.perf.city;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.perf.LatencyHistogram;

/**
 * Jams corridors one after another and measures alert latency. Each corridor's detector reports congestion twice. The
 * second report, after the shipped table's debounce, completes the breach, and latency is measured from its timestamp.
 */
final class AlertLatencyProbe implements AutoCloseable {

    /** The debounce of {@code ctt-watch} plus one pane of its window. */
    static final Duration DEBOUNCE = Duration.ofSeconds(186);

    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(4);
    private final Map<String, Instant> completed = new ConcurrentHashMap<>();
    private final Map<String, String> alerts = new ConcurrentHashMap<>();
    private final Map<String, Instant> raised = new ConcurrentHashMap<>();
    private final Map<String, Instant> opened = new ConcurrentHashMap<>();
    private final List<CityEntity> detectors = new ArrayList<>();
    private final DeviceUplink uplink;

    AlertLatencyProbe(TwinNode twin, Engine engine, Actor administrator, int count) {
        List<CityEntity> roads = List.copyOf(twin.readModel(administrator).now().ofType(CityVocabulary.ROAD));
        List<TwinEvent> events = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            CityEntity road = roads.get(i * roads.size() / count);
            CityEntity corridor = CityEntity.of(CityVocabulary.CORRIDOR, "bench-" + i)
                    .withLocation(road.location().orElseThrow());
            detectors.add(CityEntity.of(CityVocabulary.DETECTOR, "bench-" + i)
                    .withLocation(road.location().orElseThrow().getCentroid())
                    .withProperty(CityVocabulary.ENTRY, true)
                    .withRelationship(CityVocabulary.OBSERVES, List.of(road.id()))
                    .withRelationship(CityVocabulary.ON_CORRIDOR, List.of(corridor.id())));
            events.add(new TwinEvent.EntityUpserted(corridor));
            events.add(new TwinEvent.EntityUpserted(detectors.getLast()));
        }
        twin.journal().append(events);
        uplink = twin.ingest()
                .connectGateway(
                        administrator,
                        "breaches",
                        detectors.stream().map(CityEntity::id).toList(),
                        Clock.systemUTC());
        timer.scheduleWithFixedDelay(() -> pollAlerts(engine), 0, 50, TimeUnit.MILLISECONDS);
    }

    /** Schedules the breaches. The first completes after {@link #DEBOUNCE}, the rest within the following span. */
    void start(Duration span) {
        for (int i = 0; i < detectors.size(); i++) {
            CityEntity detector = detectors.get(i);
            long first = span.toMillis() * i / detectors.size()
                    + ThreadLocalRandom.current().nextInt(2_000);
            timer.schedule(() -> report(detector, Instant.now()), first, TimeUnit.MILLISECONDS);
            timer.schedule(
                    () -> report(
                            detector,
                            completed.computeIfAbsent(
                                    detector.links(CityVocabulary.ON_CORRIDOR).getFirst(), it -> Instant.now())),
                    first + DEBOUNCE.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    private void report(CityEntity detector, Instant at) {
        uplink.report(List.of(new DeviceUplink.Report(detector.id(), at, Map.of(CityVocabulary.OCCUPANCY, 70.0))));
    }

    private void pollAlerts(Engine engine) {
        if (opened.size() < completed.size()) {
            for (AlertService.Alert alert :
                    engine.service(AlertService.class).listActive(Actor.TWIN, Optional.empty())) {
                alerts.put(alert.id(), alert.subject());
                raised.putIfAbsent(alert.subject(), Instant.now());
                alert.caseNumber().ifPresent(number -> opened.putIfAbsent(alert.subject(), Instant.now()));
            }
        }
    }

    LatencyHistogram alertLatencies() {
        return latenciesUntil(raised);
    }

    LatencyHistogram caseLatencies() {
        return latenciesUntil(opened);
    }

    /** @param pinned when each alert appeared on the map, by alert id */
    LatencyHistogram mapLatencies(Map<String, Instant> pinned) {
        Map<String, Instant> bySubject = new HashMap<>();
        pinned.forEach((alert, at) ->
                bySubject.merge(alerts.getOrDefault(alert, ""), at, BinaryOperator.minBy(Instant::compareTo)));
        return latenciesUntil(bySubject);
    }

    private LatencyHistogram latenciesUntil(Map<String, Instant> seen) {
        LatencyHistogram latencies = new LatencyHistogram();
        completed.forEach((corridor, at) -> Optional.ofNullable(seen.get(corridor))
                .ifPresent(then -> latencies.record(Duration.between(at, then).toNanos())));
        return latencies;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        uplink.close();
    }
}

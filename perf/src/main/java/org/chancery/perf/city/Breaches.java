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
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.perf.Latencies;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Terms;
import org.chancery.twin.TwinNode;
import org.chancery.twin.Uplink;

/**
 * Jams corridors one after another and measures alert latency. Each corridor's detector reports congestion twice. The
 * second report, after the shipped table's debounce, completes the breach, and latency is measured from its timestamp.
 */
final class Breaches implements AutoCloseable {

    /** The debounce of {@code ctt-watch} plus one pane of its window. */
    static final Duration DEBOUNCE = Duration.ofSeconds(186);

    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(4);
    private final Map<String, Instant> completed = new ConcurrentHashMap<>();
    private final Map<String, String> alerts = new ConcurrentHashMap<>();
    private final Map<String, Instant> raised = new ConcurrentHashMap<>();
    private final Map<String, Instant> opened = new ConcurrentHashMap<>();
    private final List<Entity> detectors = new ArrayList<>();
    private final Uplink uplink;

    Breaches(TwinNode twin, Engine engine, Actor administrator, int count) {
        List<Entity> roads = List.copyOf(twin.mirror(administrator).now().ofType(Terms.ROAD));
        List<Event> described = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Entity road = roads.get(i * roads.size() / count);
            Entity corridor =
                    Entity.of(Terms.CORRIDOR, "bench-" + i).at(road.location().orElseThrow());
            detectors.add(Entity.of(Terms.DETECTOR, "bench-" + i)
                    .at(road.location().orElseThrow().getCentroid())
                    .having(Terms.ENTRY, true)
                    .linking(Terms.OBSERVES, List.of(road.id()))
                    .linking(Terms.ON_CORRIDOR, List.of(corridor.id())));
            described.add(new Event.Described(corridor));
            described.add(new Event.Described(detectors.getLast()));
        }
        twin.journal().append(described);
        uplink = twin.intake()
                .gateway(
                        administrator,
                        "breaches",
                        detectors.stream().map(Entity::id).toList(),
                        Clock.systemUTC());
        timer.scheduleWithFixedDelay(() -> look(engine), 0, 50, TimeUnit.MILLISECONDS);
    }

    /** Schedules the breaches. The first completes after {@link #DEBOUNCE}, the rest within the following span. */
    void begin(Duration span) {
        for (int i = 0; i < detectors.size(); i++) {
            Entity detector = detectors.get(i);
            long first = span.toMillis() * i / detectors.size()
                    + ThreadLocalRandom.current().nextInt(2_000);
            timer.schedule(() -> report(detector, Instant.now()), first, TimeUnit.MILLISECONDS);
            timer.schedule(
                    () -> report(
                            detector,
                            completed.computeIfAbsent(
                                    detector.links(Terms.ON_CORRIDOR).getFirst(), it -> Instant.now())),
                    first + DEBOUNCE.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    private void report(Entity detector, Instant at) {
        uplink.report(List.of(new Uplink.Report(detector.id(), at, Map.of(Terms.OCCUPANCY, 70.0))));
    }

    private void look(Engine engine) {
        if (opened.size() < completed.size()) {
            for (Alerts.Alert alert : engine.controlRoom().alerts().standing(ControlRoom.TWIN, Optional.empty())) {
                alerts.put(alert.id(), alert.subject());
                raised.putIfAbsent(alert.subject(), Instant.now());
                alert.caseNumber().ifPresent(number -> opened.putIfAbsent(alert.subject(), Instant.now()));
            }
        }
    }

    Latencies toAlert() {
        return until(raised);
    }

    Latencies toCase() {
        return until(opened);
    }

    /** @param pinned when each alert appeared on the map, by alert id */
    Latencies toMap(Map<String, Instant> pinned) {
        Map<String, Instant> bySubject = new HashMap<>();
        pinned.forEach((alert, at) ->
                bySubject.merge(alerts.getOrDefault(alert, ""), at, BinaryOperator.minBy(Instant::compareTo)));
        return until(bySubject);
    }

    private Latencies until(Map<String, Instant> seen) {
        Latencies latencies = new Latencies();
        completed.forEach((corridor, at) -> Optional.ofNullable(seen.get(corridor))
                .ifPresent(then -> latencies.add(Duration.between(at, then).toNanos())));
        return latencies;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        uplink.close();
    }
}

package org.chancery.twin.work;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.ControlRoom;
import org.chancery.twin.Commands;
import org.chancery.twin.Entity;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Forecasts.Outcome;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.Order;
import org.chancery.twin.Order.Stage;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.chancery.twin.rdf.CityGraph;

/** The synthetic city in a real journal and graph. Its devices execute commands immediately unless set to fail. */
final class TrialCity implements Commands, Forecasts, AutoCloseable {

    static final String CORRIDOR = SyntheticCity.CORRIDOR;

    final SetClock clock;
    final TrialTwin twin;

    /** The failure reason for each device that does not apply commands. */
    final Map<String, String> failing = new ConcurrentHashMap<>();

    final AtomicInteger sent = new AtomicInteger();

    /** Plan C is the fastest, at the cost of cross traffic. */
    volatile List<Outcome> forecast = List.of(
            new Outcome(Plan.NONE, 750, 180, 700),
            new Outcome(Plan.A, 390, 184, 400),
            new Outcome(Plan.B, 375, 185, 330),
            new Outcome(Plan.C, 300, 207, 300));

    private final CityGraph graph;

    TrialCity(Path folder, SetClock clock) {
        this.clock = clock;
        twin = TrialTwin.start(folder, clock);
        twin.describe(SyntheticCity.entities(1, 0));
        graph = new CityGraph(twin.journal(), twin.mirror());
    }

    List<Topic> topics(ControlRoom room) {
        return new CityTopics(twin.journal(), twin.mirror(), graph, this, this, clock).all(room);
    }

    /** Returns the ids of the entities of this type that link to the given entity. */
    List<String> linked(String type, String relationship, String to) {
        return twin.mirror().now().ofType(type).stream()
                .filter(entity -> entity.links(relationship).contains(to))
                .map(Entity::id)
                .toList();
    }

    List<String> onCorridor(String type) {
        return linked(type, Terms.ON_CORRIDOR, CORRIDOR);
    }

    /** Returns a district that has air stations. */
    String district() {
        return twin.mirror().now().ofType(Terms.AIR_STATION).stream()
                .flatMap(station -> station.links(Terms.IN_DISTRICT).stream())
                .findFirst()
                .orElseThrow();
    }

    void pass(Duration time) {
        clock.set(clock.instant().plus(time));
    }

    /** Reports the values from each device, dated one second ago. */
    void report(List<String> devices, Quality quality, Map<String, Object> values) {
        Instant at = clock.instant().minusSeconds(1);
        twin.journal()
                .append(devices.stream()
                        .flatMap(device -> values.entrySet().stream()
                                .map(value -> new Reading(device, value.getKey(), at, value.getValue(), 1, quality)))
                        .toList());
    }

    /** @param seconds the travel time on each of the corridor's roads */
    void traffic(Quality quality, double occupancy, double flow, double seconds) {
        report(
                onCorridor(Terms.DETECTOR),
                quality,
                Map.of(Terms.OCCUPANCY, occupancy, Terms.FLOW, flow, Terms.TRAVEL_TIME, seconds));
    }

    /** Advances by this many hours; one of the district's stations reports this index every hour. */
    void air(int hours, double index) {
        String station =
                linked(Terms.AIR_STATION, Terms.IN_DISTRICT, district()).getFirst();
        List<Reading> readings = new ArrayList<>();
        for (int hour = 0; hour < hours; hour++) {
            pass(Duration.ofHours(1));
            readings.add(new Reading(station, Terms.AQI, clock.instant().minusSeconds(1), index, 1, Quality.TRUSTED));
        }
        twin.journal().append(readings);
    }

    /** Returns the distinct values that these devices report. */
    Set<Object> reported(List<String> devices, String attribute) {
        return devices.stream()
                .flatMap(device ->
                        Stream.ofNullable(twin.mirror().now().reported(device).get(attribute)))
                .map(Reading::value)
                .collect(Collectors.toSet());
    }

    @Override
    public Order give(String id, String caseNumber, String device, String attribute, String value, Duration patience) {
        return twin.mirror().orders(caseNumber).stream()
                .filter(known -> known.id().equals(id) && known.stage().isLast())
                .findFirst()
                .orElseGet(() ->
                        send(new Order(id, caseNumber, device, attribute, value, Stage.SENT, clock.instant(), "")));
    }

    private Order send(Order order) {
        sent.incrementAndGet();
        String why = failing.getOrDefault(order.device(), "");
        Order end = order.reaching(why.isEmpty() ? Stage.CONFIRMED : Stage.NOT_APPLIED, order.at(), why);
        Reading back = new Reading(order.device(), order.attribute(), order.at(), order.value(), 7, Quality.TRUSTED);
        twin.journal().append(why.isEmpty() ? List.of(order, back, end) : List.of(order, end));
        return end;
    }

    @Override
    public Source source() {
        return Source.SIMULATION;
    }

    @Override
    public List<Outcome> compare(String corridor, Duration horizon) {
        return forecast;
    }

    @Override
    public void close() throws Exception {
        graph.close();
        twin.close();
    }
}

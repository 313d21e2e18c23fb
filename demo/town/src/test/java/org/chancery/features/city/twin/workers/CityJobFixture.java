package org.chancery.features.city.twin.workers;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.console.ManuallySetClock;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.twin.CannedForecaster;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommand.Stage;
import org.chancery.features.city.twin.DeviceCommandService;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.features.city.twin.rdf.JenaKnowledgeGraph;

/** The synthetic city in a real journal and graph. Its devices execute commands immediately unless set to fail. */
final class CityJobFixture implements KnowledgeGraph, DeviceCommandService, AutoCloseable {

    static final String CORRIDOR = SyntheticCity.CORRIDOR;

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    final ManuallySetClock clock;
    final TwinFixture twin;

    /** The failure reason for each device that does not apply commands. */
    final Map<String, String> failing = new ConcurrentHashMap<>();

    final AtomicInteger sent = new AtomicInteger();

    final TrafficForecastService forecasts;
    final Optional<TrafficModelFiles> model;

    private JenaKnowledgeGraph graph;

    CityJobFixture(Path directory, ManuallySetClock clock) {
        this.clock = clock;
        twin = TwinFixture.start(directory, clock);
        twin.describe(SyntheticCity.entities(1, 0));
        model = CannedForecaster.writeModel(directory.resolve("model"));
        forecasts = new TrafficForecastService(
                () -> model, CannedForecaster::new, twin.journal(), twin.readModel(), clock, ZONE);
    }

    /** Builds the graph on first use, because it takes longer than the rest of a test, and few tests need it. */
    private synchronized KnowledgeGraph graph() {
        if (graph == null) {
            graph = new JenaKnowledgeGraph(twin.journal(), twin.readModel());
        }
        return graph;
    }

    @Override
    public SortedMap<String, List<String>> findAffected(String id) {
        return graph().findAffected(id);
    }

    @Override
    public List<String> validate(CityEntity entity) {
        return graph().validate(entity);
    }

    List<TwinJobHandler> handlers(CityServices services) {
        return new CityJobHandlers(twin.journal(), twin.readModel(), this, this, forecasts, clock, ZONE)
                .createAll(services);
    }

    /** Returns the ids of the entities of this type that link to the given entity. */
    List<String> linkedIds(String type, String relationship, String to) {
        return twin.readModel().now().ofType(type).stream()
                .filter(entity -> entity.links(relationship).contains(to))
                .map(CityEntity::id)
                .toList();
    }

    List<String> onCorridor(String type) {
        return linkedIds(type, CityVocabulary.ON_CORRIDOR, CORRIDOR);
    }

    /** Returns a district that has air stations. */
    String district() {
        return twin.readModel().now().ofType(CityVocabulary.AIR_STATION).stream()
                .flatMap(station -> station.links(CityVocabulary.IN_DISTRICT).stream())
                .findFirst()
                .orElseThrow();
    }

    void advanceClock(Duration time) {
        clock.set(clock.instant().plus(time));
    }

    /** Reports the values from each device, dated one second ago. */
    void report(List<String> devices, ReadingQuality quality, Map<String, Object> values) {
        Instant at = clock.instant().minusSeconds(1);
        twin.journal()
                .append(devices.stream()
                        .flatMap(device -> values.entrySet().stream()
                                .map(value ->
                                        new SensorReading(device, value.getKey(), at, value.getValue(), 1, quality)))
                        .toList());
    }

    /** @param seconds the travel time on each of the corridor's roads */
    void reportTraffic(ReadingQuality quality, double occupancy, double flow, double seconds) {
        report(
                onCorridor(CityVocabulary.DETECTOR),
                quality,
                Map.of(
                        CityVocabulary.OCCUPANCY,
                        occupancy,
                        CityVocabulary.FLOW,
                        flow,
                        CityVocabulary.TRAVEL_TIME,
                        seconds));
    }

    /** Reports these turns every 30 seconds of the last minutes. */
    void reportTurns(int minutes, String turns) {
        twin.journal()
                .append(IntStream.range(0, 2 * minutes)
                        .mapToObj(i -> new SensorReading(
                                CannedForecaster.COUNTER,
                                CityVocabulary.TURNS,
                                clock.instant().minusSeconds(30L * i),
                                turns,
                                1,
                                ReadingQuality.TRUSTED))
                        .toList()
                        .reversed());
    }

    void setIncident(String road, String incident) {
        twin.describe(List.of(twin.readModel()
                .now()
                .entity(CityVocabulary.id(CityVocabulary.ROAD, road))
                .orElseThrow()
                .withProperty(CityVocabulary.INCIDENT, incident)));
    }

    /** Advances by this many hours; one of the district's stations reports this index every hour. */
    void reportAir(int hours, double index) {
        String station = linkedIds(CityVocabulary.AIR_STATION, CityVocabulary.IN_DISTRICT, district())
                .getFirst();
        List<SensorReading> readings = new ArrayList<>();
        for (int hour = 0; hour < hours; hour++) {
            advanceClock(Duration.ofHours(1));
            readings.add(new SensorReading(
                    station, CityVocabulary.AQI, clock.instant().minusSeconds(1), index, 1, ReadingQuality.TRUSTED));
        }
        twin.journal().append(readings);
    }

    /** Returns the distinct values that these devices report. */
    Set<Object> reportedValues(List<String> devices, String attribute) {
        return devices.stream()
                .flatMap(device -> Stream.ofNullable(
                        twin.readModel().now().reported(device).get(attribute)))
                .map(SensorReading::value)
                .collect(Collectors.toSet());
    }

    @Override
    public DeviceCommand execute(
            String id, String caseNumber, String device, String attribute, String value, Duration timeout) {
        return twin.readModel().commands(caseNumber).stream()
                .filter(known -> known.id().equals(id) && known.stage().isFinal())
                .findFirst()
                .orElseGet(() -> send(
                        new DeviceCommand(id, caseNumber, device, attribute, value, Stage.SENT, clock.instant(), "")));
    }

    private DeviceCommand send(DeviceCommand command) {
        sent.incrementAndGet();
        String reason = failing.getOrDefault(command.device(), "");
        DeviceCommand end =
                command.withStage(reason.isEmpty() ? Stage.CONFIRMED : Stage.NOT_APPLIED, command.at(), reason);
        SensorReading readBack = new SensorReading(
                command.device(), command.attribute(), command.at(), command.value(), 7, ReadingQuality.TRUSTED);
        twin.journal().append(reason.isEmpty() ? List.of(command, readBack, end) : List.of(command, end));
        return end;
    }

    @Override
    public void close() throws Exception {
        if (graph != null) {
            graph.close();
        }
        forecasts.close();
        twin.close();
    }
}

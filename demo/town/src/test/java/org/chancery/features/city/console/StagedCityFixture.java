package org.chancery.features.city.console;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.console.ConsoleFixture;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.TrafficModelProperties;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.twin.CannedForecaster;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.node.TwinNode;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.linearref.LengthIndexedLine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * The synthetic city in a real twin, with readings that the test writes to the journal: calm traffic, then a jam on the
 * corridor. Only the simulator and the broker's queue size are faked.
 */
final class StagedCityFixture {

    static final String SIGNAL = CityVocabulary.id(CityVocabulary.SIGNAL, "B2");

    private static final AtomicReference<Duration> CLOCK_OFFSET = new AtomicReference<>();
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int BATCH = 2000;

    /** The number of queued messages; the capacity is 1,000. */
    static final AtomicLong QUEUED_MESSAGES = new AtomicLong();

    static final AtomicReference<ReadingSource> SOURCE = new AtomicReference<>(ReadingSource.SIMULATION);

    private List<CityEntity> entities;
    private final ConsoleFixture console;
    private final Clock clock;
    private final TwinJournal journal;
    private long sequence;

    static class TwinConfiguration {

        /** Runs from dusk on a Monday, when lamps may be either on or off. */
        @Bean
        Clock clock() {
            CLOCK_OFFSET.set(Duration.between(Instant.now(), Instant.parse("2026-11-23T09:10:00Z")));
            return ((InstantSource) () -> Instant.now().plus(CLOCK_OFFSET.get())).withZone(ZoneOffset.UTC);
        }

        @Bean
        TrafficForecaster.Factory forecasters() {
            return CannedForecaster::new;
        }

        @Bean
        @Primary
        TrafficModelProperties trafficModel() {
            Path file = CannedForecaster.writeModel(Path.of("target", "staged-city"))
                    .orElseThrow()
                    .files()
                    .getFirst();
            return new TrafficModelProperties(List.of(file.toString()), true);
        }

        @Bean
        @Primary
        DigitalTwin staged(TwinNode real) {
            return (DigitalTwin) Proxy.newProxyInstance(
                    DigitalTwin.class.getClassLoader(), new Class<?>[] {DigitalTwin.class}, (twin, method, given) -> {
                        try {
                            return switch (method.getName()) {
                                case "source" -> SOURCE.get();
                                case "ingestStatus" ->
                                    new IngestService.Status(
                                            URI.create("ssl://localhost"), true, 0, QUEUED_MESSAGES.get(), 1000, 0);
                                default -> method.invoke(real, given);
                            };
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        }
                    });
        }
    }

    StagedCityFixture(ConsoleFixture console) {
        this.console = console;
        clock = console.bean(Clock.class);
        journal = console.bean(TwinNode.class).journal();
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
        generate(300);
    }

    /** Regenerates the city with this many devices. */
    void generate(int sensors) {
        entities = SyntheticCity.entities(1, sensors);
        append(entities.stream().map(TwinEvent.EntityUpserted::new).toList());
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    void advanceClock(Duration time) {
        CLOCK_OFFSET.updateAndGet(time::plus);
    }

    void append(List<? extends TwinEvent> events) {
        for (int from = 0; from < events.size(); from += BATCH) {
            List<? extends TwinEvent> batch = events.subList(from, Math.min(events.size(), from + BATCH));
            await().pollInSameThread() // a busy machine causes occasional elections
                    .pollDelay(Duration.ZERO)
                    .atMost(MINUTE)
                    .ignoreExceptionsInstanceOf(EngineException.class)
                    .untilAsserted(() -> journal.append(batch));
        }
    }

    String districtOf(String id) {
        return entities.stream()
                .filter(entity -> entity.id().equals(id))
                .findFirst()
                .orElseThrow()
                .links(CityVocabulary.IN_DISTRICT)
                .getFirst();
    }

    Stream<CityEntity> ofType(String type) {
        return entities.stream().filter(entity -> entity.type().equals(type));
    }

    /**
     * Reports a current reading for all devices, and one for each past minute for traffic and air sensors.
     *
     * @param jam the corridor's current congestion, from 0 to 1
     */
    void report(int minutes, double jam) {
        List<SensorReading> readings = new ArrayList<>();
        Instant now = now();
        for (int ago = minutes; ago >= 0; ago--) {
            sequence++;
            Instant at = now.minus(MINUTE.multipliedBy(ago));
            for (CityEntity entity : entities) {
                if (ago == 0
                        || Set.of(CityVocabulary.DETECTOR, CityVocabulary.AIR_STATION)
                                .contains(entity.type())) {
                    values(entity, jam * Math.min(1, 1.4 * (1 - ago / (minutes + 1.0))))
                            .forEach((attribute, value) -> readings.add(new SensorReading(
                                    entity.id(), attribute, at, value, sequence, ReadingQuality.TRUSTED)));
                }
            }
        }
        append(readings);
    }

    private Map<String, Object> values(CityEntity entity, double jam) {
        double own = new Random(entity.id().hashCode() * 7919L).nextDouble();
        double noise = new Random((entity.id() + sequence).hashCode() * 7919L).nextDouble();
        boolean jammed = !entity.links(CityVocabulary.ON_CORRIDOR).isEmpty();
        double occupancy = 2
                + 11 * own * own
                + 2 * noise
                + (jammed ? jam * (entity.value(CityVocabulary.ENTRY).isPresent() ? 55 : 14 + 36 * own) : 0);
        return switch (entity.type()) {
            case CityVocabulary.DETECTOR ->
                Map.of(
                        CityVocabulary.OCCUPANCY,
                        occupancy,
                        CityVocabulary.SPEED,
                        Math.max(4, 46 - 0.7 * occupancy),
                        CityVocabulary.TRAVEL_TIME,
                        25 + 2 * occupancy);
            case CityVocabulary.AIR_STATION ->
                Map.of(
                        CityVocabulary.AQI,
                        50
                                + Math.floorMod(
                                                entity.links(CityVocabulary.IN_DISTRICT)
                                                        .hashCode(),
                                                9)
                                        * 13
                                + 12 * own
                                + 5 * noise);
            case CityVocabulary.METER ->
                Map.of(CityVocabulary.POWER, 70 * Math.pow(own, 4) + noise, CityVocabulary.ENERGY, 1000.0 + sequence);
            case CityVocabulary.LAMP -> Map.of(CityVocabulary.POWER, 0.1, CityVocabulary.SWITCH, "auto");
            case CityVocabulary.SIGNAL -> Map.of(CityVocabulary.PROGRAMME, "normal");
            case CityVocabulary.SIGN -> Map.of(CityVocabulary.MESSAGE, "blank");
            case CityVocabulary.BUS_LINE -> Map.of(CityVocabulary.SERVICE, "normal");
            case CityVocabulary.POST -> Map.of(CityVocabulary.REGIME, "normal");
            case CityVocabulary.BUS -> {
                Geometry line = ofType(CityVocabulary.CORRIDOR)
                        .findFirst()
                        .orElseThrow()
                        .location()
                        .orElseThrow();
                Coordinate at = new LengthIndexedLine(line).extractPoint(noise * line.getLength());
                yield Map.of(CityVocabulary.SPEED, 20.0, CityVocabulary.LATITUDE, at.y, CityVocabulary.LONGITUDE, at.x);
            }
            default -> Map.of();
        };
    }

    /** Reports the last twenty minutes' turning counts. */
    void reportTurns() {
        Instant now = now();
        append(IntStream.iterate(40, i -> i >= 0, i -> i - 1)
                .mapToObj(i -> new SensorReading(
                        CannedForecaster.COUNTER,
                        CityVocabulary.TURNS,
                        now.minusSeconds(30L * i),
                        CannedForecaster.TURNS,
                        ++sequence,
                        ReadingQuality.TRUSTED))
                .toList());
    }

    /** Reports two days of hourly high-pollution readings from a district's stations. */
    void reportSmog(String district) {
        Instant now = now();
        append(ofType(CityVocabulary.AIR_STATION)
                .filter(station -> station.links(CityVocabulary.IN_DISTRICT).contains(district))
                .flatMap(station -> IntStream.iterate(48, hours -> hours > 0, hours -> hours - 1)
                        .mapToObj(hours -> new SensorReading(
                                station.id(),
                                CityVocabulary.AQI,
                                now.minus(Duration.ofHours(hours)).plus(MINUTE),
                                290.0 - hours,
                                ++sequence,
                                ReadingQuality.TRUSTED)))
                .toList());
    }

    /** Reports the same value repeatedly from a device, flagged as stuck. */
    void reportStuckValue(String device, int minutes) {
        Instant now = now();
        append(IntStream.range(0, minutes)
                .mapToObj(i -> new SensorReading(
                        device,
                        CityVocabulary.POWER,
                        now.minusMillis(minutes - i - 1L),
                        4.2,
                        ++sequence,
                        ReadingQuality.STUCK))
                .toList());
    }

    /** Makes the traffic signal reject a command from this case. */
    void rejectCommand(String caseNumber) {
        DeviceCommand sent = new DeviceCommand(
                "refused", caseNumber, SIGNAL, CityVocabulary.PROGRAMME, "peak", DeviceCommand.Stage.SENT, now(), "");
        append(List.of(
                sent,
                sent.withStage(DeviceCommand.Stage.ACKNOWLEDGED, now(), ""),
                sent.withStage(DeviceCommand.Stage.NOT_APPLIED, now(), "refused")));
    }

    CityServices services() {
        return CityServices.of(console.bean(Engine.class));
    }
}

package org.chancery.console;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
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
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Intake;
import org.chancery.twin.Journal;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.chancery.twin.Twin;
import org.chancery.twin.TwinNode;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.linearref.LengthIndexedLine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * The synthetic city in a real twin, with readings that the test writes to the journal: calm traffic, then a jam on the
 * corridor. Only the simulator and the broker's queue size are faked.
 */
final class StagedCity {

    static final String SIGNAL = Terms.id(Terms.SIGNAL, "B2");

    private static final AtomicReference<Duration> AHEAD = new AtomicReference<>();
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int BATCH = 2000;

    /** The number of queued messages; the capacity is 1,000. */
    static final AtomicLong WAITING = new AtomicLong();

    static final AtomicReference<Forecasts.Source> SOURCE = new AtomicReference<>(Forecasts.Source.SIMULATION);

    private List<Entity> entities;
    private final Office office;
    private final Clock clock;
    private final Journal journal;
    private long sequence;

    static class Parts {

        /** Runs from dusk on a Monday, when lamps may be either on or off. */
        @Bean
        Clock clock() {
            AHEAD.set(Duration.between(Instant.now(), Instant.parse("2026-11-23T09:10:00Z")));
            return ((InstantSource) () -> Instant.now().plus(AHEAD.get())).withZone(ZoneOffset.UTC);
        }

        @Bean
        @Primary
        Twin staged(TwinNode real) {
            return (Twin) Proxy.newProxyInstance(
                    Twin.class.getClassLoader(), new Class<?>[] {Twin.class}, (twin, method, given) -> {
                        try {
                            return switch (method.getName()) {
                                case "forecasts" -> new Foreseen();
                                case "intake" ->
                                    new Intake.Standing(URI.create("ssl://localhost"), true, 0, WAITING.get(), 1000, 0);
                                default -> method.invoke(real, given);
                            };
                        } catch (InvocationTargetException refused) {
                            throw refused.getCause();
                        }
                    });
        }
    }

    private static final class Foreseen implements Forecasts {

        @Override
        public Source source() {
            return SOURCE.get();
        }

        @Override
        public List<Outcome> compare(String corridor, Duration horizon) {
            return List.of(
                    new Outcome(Plan.NONE, 750, 180, 690),
                    new Outcome(Plan.A, 390, 184, 410),
                    new Outcome(Plan.B, 375, 186, 320),
                    new Outcome(Plan.C, 430, 215, 335));
        }
    }

    StagedCity(Office office) {
        this.office = office;
        clock = office.part(Clock.class);
        journal = office.part(TwinNode.class).journal();
        Office.awaitRecording(office.part(Engine.class));
        grow(300);
    }

    /** Regenerates the city with this many devices. */
    void grow(int sensors) {
        entities = SyntheticCity.entities(1, sensors);
        append(entities.stream().map(Event.Described::new).toList());
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    void pass(Duration time) {
        AHEAD.updateAndGet(time::plus);
    }

    void append(List<? extends Event> events) {
        for (int from = 0; from < events.size(); from += BATCH) {
            List<? extends Event> batch = events.subList(from, Math.min(events.size(), from + BATCH));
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
                .links(Terms.IN_DISTRICT)
                .getFirst();
    }

    Stream<Entity> ofType(String type) {
        return entities.stream().filter(entity -> entity.type().equals(type));
    }

    /**
     * Reports a current reading for all devices, and one for each past minute for traffic and air sensors.
     *
     * @param jam the corridor's current congestion, from 0 to 1
     */
    void report(int minutes, double jam) {
        List<Reading> readings = new ArrayList<>();
        Instant now = now();
        for (int ago = minutes; ago >= 0; ago--) {
            sequence++;
            Instant at = now.minus(MINUTE.multipliedBy(ago));
            for (Entity entity : entities) {
                if (ago == 0 || Set.of(Terms.DETECTOR, Terms.AIR_STATION).contains(entity.type())) {
                    values(entity, jam * Math.min(1, 1.4 * (1 - ago / (minutes + 1.0))))
                            .forEach((attribute, value) -> readings.add(
                                    new Reading(entity.id(), attribute, at, value, sequence, Quality.TRUSTED)));
                }
            }
        }
        append(readings);
    }

    private Map<String, Object> values(Entity entity, double jam) {
        double own = new Random(entity.id().hashCode() * 7919L).nextDouble();
        double noise = new Random((entity.id() + sequence).hashCode() * 7919L).nextDouble();
        boolean jammed = !entity.links(Terms.ON_CORRIDOR).isEmpty();
        double occupancy = 2
                + 11 * own * own
                + 2 * noise
                + (jammed ? jam * (entity.value(Terms.ENTRY).isPresent() ? 55 : 14 + 36 * own) : 0);
        return switch (entity.type()) {
            case Terms.DETECTOR ->
                Map.of(
                        Terms.OCCUPANCY,
                        occupancy,
                        Terms.SPEED,
                        Math.max(4, 46 - 0.7 * occupancy),
                        Terms.TRAVEL_TIME,
                        25 + 2 * occupancy);
            case Terms.AIR_STATION ->
                Map.of(
                        Terms.AQI,
                        50 + Math.floorMod(entity.links(Terms.IN_DISTRICT).hashCode(), 9) * 13 + 12 * own + 5 * noise);
            case Terms.METER -> Map.of(Terms.POWER, 70 * Math.pow(own, 4) + noise, Terms.ENERGY, 1000.0 + sequence);
            case Terms.LAMP -> Map.of(Terms.POWER, 0.1, Terms.SWITCH, "auto");
            case Terms.SIGNAL -> Map.of(Terms.PROGRAMME, "normal");
            case Terms.SIGN -> Map.of(Terms.MESSAGE, "blank");
            case Terms.BUS_LINE -> Map.of(Terms.SERVICE, "normal");
            case Terms.POST -> Map.of(Terms.REGIME, "normal");
            case Terms.BUS -> {
                Geometry line = ofType(Terms.CORRIDOR)
                        .findFirst()
                        .orElseThrow()
                        .location()
                        .orElseThrow();
                Coordinate at = new LengthIndexedLine(line).extractPoint(noise * line.getLength());
                yield Map.of(Terms.SPEED, 20.0, Terms.LATITUDE, at.y, Terms.LONGITUDE, at.x);
            }
            default -> Map.of();
        };
    }

    /** Reports two days of hourly high-pollution readings from a district's stations. */
    void smog(String district) {
        Instant now = now();
        append(ofType(Terms.AIR_STATION)
                .filter(station -> station.links(Terms.IN_DISTRICT).contains(district))
                .flatMap(station -> IntStream.iterate(48, hours -> hours > 0, hours -> hours - 1)
                        .mapToObj(hours -> new Reading(
                                station.id(),
                                Terms.AQI,
                                now.minus(Duration.ofHours(hours)).plus(MINUTE),
                                290.0 - hours,
                                ++sequence,
                                Quality.TRUSTED)))
                .toList());
    }

    /** Reports the same value repeatedly from a device, flagged as stuck. */
    void stick(String device, int minutes) {
        Instant now = now();
        append(IntStream.range(0, minutes)
                .mapToObj(i -> new Reading(
                        device, Terms.POWER, now.minusMillis(minutes - i - 1L), 4.2, ++sequence, Quality.STUCK))
                .toList());
    }

    /** Makes the traffic signal reject a command from this case. */
    void refuse(String caseNumber) {
        Order sent = new Order("refused", caseNumber, SIGNAL, Terms.PROGRAMME, "peak", Order.Stage.SENT, now(), "");
        append(List.of(
                sent,
                sent.reaching(Order.Stage.ACKNOWLEDGED, now(), ""),
                sent.reaching(Order.Stage.NOT_APPLIED, now(), "refused")));
    }

    ControlRoom room() {
        return office.part(Engine.class).controlRoom();
    }
}

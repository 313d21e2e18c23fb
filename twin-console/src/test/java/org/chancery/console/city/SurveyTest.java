package org.chancery.console.city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;
import org.chancery.twin.Entity;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.chancery.twin.Twin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/** Tests the city data supplied to the map. */
class SurveyTest {

    private static final Instant NOW = Instant.parse("2026-11-23T09:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    private static final GeometryFactory PLACES = new GeometryFactory();
    private static final Entity ROAD = Entity.of(Terms.ROAD, "r");

    @TempDir
    Path folder;

    private TrialTwin twin;
    private Surveys surveys;

    @BeforeEach
    void start() {
        twin = TrialTwin.start(folder, CLOCK);
        Twin face = (Twin) Proxy.newProxyInstance(
                Twin.class.getClassLoader(),
                new Class<?>[] {Twin.class},
                (it, mirror, given) -> twin.mirror((Actor) given[0]));
        surveys = new Surveys(new StaticListableBeanFactory(Map.of("twin", face)).getBeanProvider(Twin.class), CLOCK);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    @Test
    void aRoadIsAsItsTrustedAndRecentDetectorsSay() {
        List<Entity> three = Stream.of("honest", "spoofed", "gone")
                .map(name -> device(Terms.DETECTOR, name).linking(Terms.OBSERVES, List.of(ROAD.id())))
                .toList();
        twin.describe(Stream.concat(Stream.of(ROAD), three.stream()).toList());
        twin.append(
                new Reading(three.get(0).id(), Terms.OCCUPANCY, NOW, 8.0, 1, Quality.TRUSTED),
                new Reading(three.get(1).id(), Terms.OCCUPANCY, NOW, 99.0, 1, Quality.NEIGHBOURS_DISAGREE),
                new Reading(three.get(2).id(), Terms.OCCUPANCY, NOW.minusSeconds(181), 99.0, 1, Quality.TRUSTED));

        assertThat(three).map(one -> grade(one, NOW)).containsExactly(Grade.LOW, Grade.DOUBTED, Grade.SILENT);
        assertThat(grade(ROAD, NOW)).isEqualTo(Grade.LOW);
        assertThat(grade(ROAD, NOW.plusSeconds(181))).isEqualTo(Grade.SILENT);
    }

    @Test
    void anOrderThatWasNotAppliedShowsUntilTheDeviceReportsWhatWasDesired() {
        Entity signal = device(Terms.SIGNAL, "s");
        twin.describe(List.of(signal));
        twin.append(
                new Reading(signal.id(), Terms.PROGRAMME, NOW.minusSeconds(1), "normal", 1, Quality.TRUSTED),
                new Order("o", "CTT-1", signal.id(), Terms.PROGRAMME, "peak", Order.Stage.NOT_APPLIED, NOW, "refused"));
        assertThat(grade(signal, NOW)).isEqualTo(Grade.HIGHEST);

        twin.append(new Reading(signal.id(), Terms.PROGRAMME, NOW, "peak", 2, Quality.TRUSTED));
        assertThat(grade(signal, NOW)).isNotEqualTo(Grade.HIGHEST);
    }

    @Test
    void aDistrictIsAsItsAirIs_andTheKeyFiguresCountWhatIsTrusted() {
        Entity district = Entity.of(Terms.DISTRICT, "d");
        Entity station = device(Terms.AIR_STATION, "a").linking(Terms.IN_DISTRICT, List.of(district.id()));
        List<Entity> meters = Stream.of("sound", "stuck", "silent")
                .map(name -> device(Terms.METER, name))
                .toList();
        twin.describe(
                Stream.concat(Stream.of(district, station), meters.stream()).toList());
        twin.append(
                new Reading(station.id(), Terms.AQI, NOW, 230.0, 1, Quality.TRUSTED),
                new Reading(meters.get(0).id(), Terms.POWER, NOW, 12.0, 1, Quality.TRUSTED),
                new Reading(meters.get(1).id(), Terms.POWER, NOW, 99.0, 1, Quality.STUCK));
        Survey.Totals totals = survey(NOW).totals();

        assertThat(survey(NOW).on(Layer.AIR)).map(Spot::grade).containsExactly(Grade.HIGHEST, Grade.HIGHEST);
        assertThat(totals.air().map(Spot::id)).contains(district.id());
        assertThat(totals.power()).hasValue(12);
        assertThat(List.of(totals.devices(), totals.silent(), totals.doubted())).containsExactly(4L, 1L, 1L);
    }

    @Test
    void whatHousesItselfHasNoPlace() {
        Entity company = Entity.of(Terms.COMPANY, "c");
        twin.describe(List.of(company.linking(Terms.IN_BUILDING, List.of(company.id()))));

        assertThat(survey(NOW).spot(company.id()).orElseThrow().place()).isEmpty();
    }

    @Test
    void onlyGradesThatDifferTravel_unlessTheShapesDoToo() {
        List<Entity> meters = IntStream.range(1000, 1100)
                .mapToObj(i -> device(Terms.METER, "" + i))
                .toList();
        twin.describe(meters);
        Survey.Sheet first = survey(NOW).sheet(Layer.ENERGY);
        assertThat(surveys.changes(first, "")).isEmpty();

        twin.append(new Reading(meters.get(42).id(), Terms.POWER, NOW, 20.0, 1, Quality.TRUSTED));
        assertThat(surveys.changes(survey(NOW).sheet(Layer.ENERGY), first.tag()))
                .contains(Map.of(42, "2"));

        twin.describe(List.of(meters.getFirst().at(PLACES.createPoint(new Coordinate(113.5, 28)))));
        assertThat(surveys.changes(survey(NOW).sheet(Layer.ENERGY), first.tag()))
                .isEmpty();
    }

    @Test
    void aSurveyThatIsAtHandIsStillRefusedToWhoMayNotWatch() {
        surveys.of(ControlRoom.TWIN, Optional.empty());
        Actor citizen = new Actor("p-1", "public", Set.of(Actor.Role.APPLICANT), Set.of());

        assertThatThrownBy(() -> surveys.of(citizen, Optional.empty()))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    /** RFC 7946, 3.1.6 and 11.2. */
    @Test
    void anOuterRingRunsAgainstTheClock_inSixDecimals() {
        Polygon clockwise = PLACES.createPolygon(new Coordinate[] {
            new Coordinate(0, 0), new Coordinate(0, 1.23456789), new Coordinate(1, 0), new Coordinate(0, 0)
        });

        assertThat(GeoJson.geometry(clockwise).get("coordinates"))
                .hasToString("[[[0.0, 0.0], [1.0, 0.0], [0.0, 1.234568], [0.0, 0.0]]]");
    }

    private static Entity device(String type, String name) {
        return Entity.of(type, name).having(Terms.PERIOD, 60).at(PLACES.createPoint(new Coordinate(113, 28)));
    }

    private Survey survey(Instant moment) {
        return new Survey(twin.mirror().now(), moment);
    }

    private Grade grade(Entity entity, Instant moment) {
        return survey(moment).spot(entity.id()).orElseThrow().grade();
    }
}

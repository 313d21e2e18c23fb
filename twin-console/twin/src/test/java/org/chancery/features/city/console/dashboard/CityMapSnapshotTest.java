package org.chancery.features.city.console.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the city data supplied to the map. */
class CityMapSnapshotTest {

    private static final Instant NOW = Instant.parse("2026-11-23T09:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    private static final GeometryFactory GEOMETRY = new GeometryFactory();
    private static final CityEntity ROAD = CityEntity.of(CityVocabulary.ROAD, "r");

    @TempDir
    Path directory;

    private TwinFixture twin;
    private CityMapSnapshotCache snapshots;

    @BeforeEach
    void start() {
        twin = TwinFixture.start(directory, CLOCK);
        DigitalTwin stub = (DigitalTwin) Proxy.newProxyInstance(
                DigitalTwin.class.getClassLoader(),
                new Class<?>[] {DigitalTwin.class},
                (it, mirror, given) -> twin.readModel((Actor) given[0]));
        snapshots = new CityMapSnapshotCache(
                new StaticListableBeanFactory(Map.of("twin", stub)).getBeanProvider(DigitalTwin.class), CLOCK);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    @Test
    void roadConditionFollowsTrustedRecentDetectors() {
        List<CityEntity> three = Stream.of("honest", "spoofed", "gone")
                .map(name -> device(CityVocabulary.DETECTOR, name)
                        .withRelationship(CityVocabulary.OBSERVES, List.of(ROAD.id())))
                .toList();
        twin.describe(Stream.concat(Stream.of(ROAD), three.stream()).toList());
        twin.append(
                new SensorReading(three.get(0).id(), CityVocabulary.OCCUPANCY, NOW, 8.0, 1, ReadingQuality.TRUSTED),
                new SensorReading(
                        three.get(1).id(), CityVocabulary.OCCUPANCY, NOW, 99.0, 1, ReadingQuality.NEIGHBOURS_DISAGREE),
                new SensorReading(
                        three.get(2).id(),
                        CityVocabulary.OCCUPANCY,
                        NOW.minusSeconds(181),
                        99.0,
                        1,
                        ReadingQuality.TRUSTED));

        assertThat(three)
                .map(one -> grade(one, NOW))
                .containsExactly(ConditionGrade.LOW, ConditionGrade.DOUBTED, ConditionGrade.SILENT);
        assertThat(grade(ROAD, NOW)).isEqualTo(ConditionGrade.LOW);
        assertThat(grade(ROAD, NOW.plusSeconds(181))).isEqualTo(ConditionGrade.SILENT);
    }

    @Test
    void orderThatWasNotAppliedShowsUntilTheDeviceReportsWhatWasDesired() {
        CityEntity signal = device(CityVocabulary.SIGNAL, "s");
        twin.describe(List.of(signal));
        twin.append(
                new SensorReading(
                        signal.id(),
                        CityVocabulary.PROGRAMME,
                        NOW.minusSeconds(1),
                        "normal",
                        1,
                        ReadingQuality.TRUSTED),
                new DeviceCommand(
                        "o",
                        "CTT-1",
                        signal.id(),
                        CityVocabulary.PROGRAMME,
                        "peak",
                        DeviceCommand.Stage.NOT_APPLIED,
                        NOW,
                        "refused"));
        assertThat(grade(signal, NOW)).isEqualTo(ConditionGrade.HIGHEST);

        twin.append(new SensorReading(signal.id(), CityVocabulary.PROGRAMME, NOW, "peak", 2, ReadingQuality.TRUSTED));
        assertThat(grade(signal, NOW)).isNotEqualTo(ConditionGrade.HIGHEST);
    }

    @Test
    void districtConditionAndTotalsUseTrustedReadings() {
        CityEntity district = CityEntity.of(CityVocabulary.DISTRICT, "d");
        CityEntity station = device(CityVocabulary.AIR_STATION, "a")
                .withRelationship(CityVocabulary.IN_DISTRICT, List.of(district.id()));
        List<CityEntity> meters = Stream.of("sound", "stuck", "silent")
                .map(name -> device(CityVocabulary.METER, name))
                .toList();
        twin.describe(
                Stream.concat(Stream.of(district, station), meters.stream()).toList());
        twin.append(
                new SensorReading(station.id(), CityVocabulary.AQI, NOW, 230.0, 1, ReadingQuality.TRUSTED),
                new SensorReading(meters.get(0).id(), CityVocabulary.POWER, NOW, 12.0, 1, ReadingQuality.TRUSTED),
                new SensorReading(meters.get(1).id(), CityVocabulary.POWER, NOW, 99.0, 1, ReadingQuality.STUCK));
        CityMapSnapshot.Totals totals = snapshot(NOW).totals();

        assertThat(snapshot(NOW).inLayer("air"))
                .map(MapFeature::grade)
                .containsExactly(ConditionGrade.HIGHEST, ConditionGrade.HIGHEST);
        assertThat(figure("air").map(value -> value.extreme().id())).contains(district.id());
        assertThat(figure("power").orElseThrow().value()).isEqualTo(12);
        assertThat(List.of(totals.devices(), totals.silent(), totals.suspect())).containsExactly(4L, 1L, 1L);
    }

    @Test
    void observationIsOnItsLayerAndInItsFigureUntilItIsStale() {
        CityEntity observed =
                CityEntity.of("AirQualityObserved", "o").withLocation(GEOMETRY.createPoint(new Coordinate(113, 28)));
        twin.describe(List.of(observed));
        String shapes = snapshot(NOW).layerData("air").revision();
        twin.describe(List.of(observed.withProperty(CityVocabulary.PM25, 300)));
        twin.append(new SensorReading(observed.id(), CityVocabulary.AQI, NOW, 350.0, 1, ReadingQuality.TRUSTED));

        assertThat(snapshot(NOW).inLayer("air")).map(MapFeature::grade).containsExactly(ConditionGrade.HIGHEST);
        assertThat(figure("air").orElseThrow().value()).isEqualTo(350);
        assertThat(snapshot(NOW).layerData("air").revision()).isEqualTo(shapes);
        assertThat(grade(observed, NOW.plus(Duration.ofMinutes(181)))).isEqualTo(ConditionGrade.SILENT);
    }

    @Test
    void declaredPlaceShowsItsDeepestGaugeAndItsRecentReports() {
        twin.useDomains(ShippedPacks.files("street-flooding"));
        CityEntity underpass =
                CityEntity.of("Underpass", "u").withLocation(GEOMETRY.createPoint(new Coordinate(113, 28)));
        List<CityEntity> observers = Stream.of(
                        device("WaterGauge", "high"), device("WaterGauge", "low"), CityEntity.of("FloodReports", "u"))
                .map(observer -> observer.withLinks(CityVocabulary.OBSERVES, List.of(underpass.id())))
                .toList();
        assertThat(snapshot(NOW).offeredLayers()).contains("flooding").doesNotContain("flood-reports", "noise");
        twin.describe(Stream.concat(Stream.of(underpass), observers.stream()).toList());
        twin.append(
                new SensorReading(observers.get(0).id(), "waterDepth", NOW, 0.0, 1, ReadingQuality.TRUSTED),
                new SensorReading(observers.get(1).id(), "waterDepth", NOW, 40.0, 1, ReadingQuality.TRUSTED),
                new SensorReading(observers.get(2).id(), "floodReports", NOW, 2.0, 1, ReadingQuality.TRUSTED));

        assertThat(grade(underpass, NOW)).isEqualTo(ConditionGrade.HIGHEST);
        assertThat(figure("deepest").orElseThrow().value()).isEqualTo(40);
        assertThat(snapshot(NOW).layerData(List.of("flood-reports", "flooding")).grades())
                .isEqualTo("1303");
        assertThat(snapshot(NOW.plus(Duration.ofMinutes(31))).inLayer("flood-reports"))
                .isEmpty();
    }

    @Test
    void selfContainingEntityHasNoLocation() {
        CityEntity company = CityEntity.of(CityVocabulary.COMPANY, "c");
        twin.describe(List.of(company.withRelationship(CityVocabulary.IN_BUILDING, List.of(company.id()))));

        assertThat(snapshot(NOW).feature(company.id()).orElseThrow().place()).isEmpty();
    }

    @Test
    void onlyGradesThatDifferTravelUnlessTheShapesDoToo() {
        List<CityEntity> meters = IntStream.range(1000, 1100)
                .mapToObj(i -> device(CityVocabulary.METER, "" + i))
                .toList();
        twin.describe(meters);
        CityMapSnapshot.LayerData first = snapshot(NOW).layerData("energy");
        assertThat(snapshots.gradeChanges(first, "")).isEmpty();

        twin.append(new SensorReading(meters.get(42).id(), CityVocabulary.POWER, NOW, 20.0, 1, ReadingQuality.TRUSTED));
        assertThat(snapshots.gradeChanges(snapshot(NOW).layerData("energy"), first.tag()))
                .contains(Map.of(42, "2"));

        twin.describe(List.of(meters.getFirst().withLocation(GEOMETRY.createPoint(new Coordinate(113.5, 28)))));
        assertThat(snapshots.gradeChanges(snapshot(NOW).layerData("energy"), first.tag()))
                .isEmpty();
    }

    @Test
    void crowdedViewKeepsItsLargestBuildings() {
        twin.describe(List.of(
                building("shed", 113.1, 0.001),
                building("house", 113.2, 0.002),
                building("on-the-edge", 113.499, 0.003),
                building("elsewhere", 114, 0.004),
                CityEntity.of(CityVocabulary.BUILDING, "nowhere")));

        assertThat(snapshot(NOW).largestBuildings(new Envelope(113, 113.5, 27, 29), 2))
                .map(feature -> feature.entity().name("en"))
                .containsExactly("on-the-edge", "house");
    }

    @Test
    void roadJoinsTheTrafficLayerWithItsFirstDetector() {
        twin.describe(List.of(ROAD.withLocation(GEOMETRY.createPoint(new Coordinate(113, 28)))));
        assertThat(snapshot(NOW).layerData(MapLayer.BASE).features()).hasSize(1);
        assertThat(snapshot(NOW).layerData(MapLayer.TRAFFIC).features()).isEmpty();

        twin.describe(List.of(
                device(CityVocabulary.DETECTOR, "d").withRelationship(CityVocabulary.OBSERVES, List.of(ROAD.id()))));

        assertThat(snapshot(NOW).layerData(MapLayer.TRAFFIC).features())
                .map(MapFeature::id)
                .contains(ROAD.id());
    }

    @Test
    void outlineEnclosesTheBuildings() {
        assertThat(snapshot(NOW).layerData(MapLayer.BASE).outline()).isEmpty();

        twin.describe(List.of(building("west", 113, 0.25), building("east", 114, 0.25)));

        assertThat(snapshot(NOW).layerData(MapLayer.BASE).outline())
                .map(Coordinate::getX)
                .containsOnly(113.0, 114.25);
    }

    @Test
    void corridorsPinStandsAtItsWorstRoadAndPrefersTheOneThatRaisedTheAlert() {
        CityEntity corridor = CityEntity.of(CityVocabulary.CORRIDOR, "c")
                .withLocation(road("", 110, 116).location().orElseThrow());
        twin.describe(List.of(corridor));
        assertThat(snapshot(NOW).pinPosition(corridor.id(), List.of())).contains(new Coordinate(113, 28));

        String middle = observe(road("a-middle", 112, 114), corridor, 5);
        observe(road("b-west", 110, 112), corridor, 60);
        String east = observe(road("c-east", 114, 116), corridor, 50);

        assertThat(snapshot(NOW).pinPosition(corridor.id(), List.of(middle))).contains(new Coordinate(111, 28));
        assertThat(snapshot(NOW).pinPosition(corridor.id(), List.of(east))).contains(new Coordinate(115, 28));
    }

    @Test
    void searchFindsEachStreetOnceAndDevicesOfAllLayers() {
        twin.describe(List.of(
                road("a", 113, 113.1).withName("磨坊巷", "Mill Lane"),
                road("b", 113.1, 113.2).withName("磨坊巷", "Mill Lane"),
                device(CityVocabulary.LAMP, "L17").withName("磨坊巷路灯", "Mill Lane lamp"),
                device(CityVocabulary.AIR_STATION, "a1").withName("Töölö", "Töölö"),
                building("house", 113, 0.1).withProperty(CityVocabulary.STREET_ADDRESS, "磨坊巷4号")));

        assertThat(search("mill LANE")).containsExactly(List.of("Mill Lane"), List.of("Mill Lane lamp"), List.of());
        assertThat(search("磨坊")).containsExactly(List.of("Mill Lane"), List.of("Mill Lane lamp"), List.of("house"));
        assertThat(search("toolo")).containsExactly(List.of(), List.of("Töölö"), List.of());
        assertThat(search("l17")).isEqualTo(search("urn:ngsi-ld:Lamp:L17")).contains(List.of("Mill Lane lamp"));
        assertThat(search("ngsi")).allMatch(List::isEmpty);
        assertThat(search(" ")).allMatch(List::isEmpty);
    }

    @Test
    void figureHasADeviceOnlyIfOneGivesItItsValue() {
        twin.describe(List.of(
                ROAD,
                CityEntity.of(CityVocabulary.DISTRICT, "d"),
                device(CityVocabulary.BUS, "b"),
                device(CityVocabulary.LAMP, "l")));
        assertThat(figuresWithDevices()).isEmpty();

        twin.describe(List.of(device(CityVocabulary.AIR_STATION, "a"), device(CityVocabulary.METER, "m")));
        assertThat(figuresWithDevices()).containsExactly("air", "power");

        twin.describe(List.of(device(CityVocabulary.DETECTOR, "d"), CityEntity.of("NoiseLevelObserved", "n")));
        assertThat(figuresWithDevices()).containsExactly("speed", "air", "power", "noise");
    }

    private List<String> figuresWithDevices() {
        CityMapSnapshot snapshot = snapshot(NOW);
        return snapshot.domains().all().figures().entrySet().stream()
                .filter(figure -> snapshot.hasDeviceFor(figure.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Test
    void streetNameRunsAlongAllItsSectionsAndAnIdIsNoName() {
        twin.describe(List.of(
                road("a", 113, 113.1).withName("磨坊巷", "Mill Lane"),
                road("a-back", 113.1, 113).withName("磨坊巷", "Mill Lane"),
                road("b", 113.1, 113.2).withName("磨坊巷", "Mill Lane"),
                road("unnamed", 114, 115),
                road("edge7", 115, 116).withProperty(CityVocabulary.NAME, "edge7")));

        JsonNode labels = JsonMapper.shared()
                .valueToTree(MapLabelBuilder.build(
                        snapshot(NOW).layerData(MapLayer.BASE).features(), "zh-CN"));

        assertThat(labels.findValuesAsString("name")).containsExactly("磨坊巷");
        assertThat(labels.at("/features/0/geometry/type").asString()).isEqualTo("LineString");
        assertThat(labels.at("/features/0/geometry/coordinates")).hasSize(3);
    }

    @Test
    void cachedSurveyStillRequiresPermission() {
        snapshots.get(Actor.TWIN, Optional.empty());
        Actor citizen = new Actor("p-1", "public", Set.of(Actor.Role.APPLICANT), Set.of());

        assertThatThrownBy(() -> snapshots.get(citizen, Optional.empty()))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    /** RFC 7946, 3.1.6 and 11.2. */
    @Test
    void outerRingIsCounterClockwiseWithSixDecimals() {
        Polygon clockwise = GEOMETRY.createPolygon(new Coordinate[] {
            new Coordinate(0, 0), new Coordinate(0, 1.23456789), new Coordinate(1, 0), new Coordinate(0, 0)
        });

        assertThat(GeoJsonBuilder.geometry(clockwise).get("coordinates"))
                .hasToString("[[[0.0, 0.0], [1.0, 0.0], [0.0, 1.234568], [0.0, 0.0]]]");
    }

    /** Adds a road to the corridor, with a detector that reports this occupancy. Returns the detector's id. */
    private String observe(CityEntity road, CityEntity corridor, double occupancy) {
        CityEntity detector = device(CityVocabulary.DETECTOR, road.name("en"))
                .withRelationship(CityVocabulary.OBSERVES, List.of(road.id()));
        twin.describe(List.of(road.withRelationship(CityVocabulary.ON_CORRIDOR, List.of(corridor.id())), detector));
        twin.append(
                new SensorReading(detector.id(), CityVocabulary.OCCUPANCY, NOW, occupancy, 1, ReadingQuality.TRUSTED));
        return detector.id();
    }

    /** Returns the English names of the streets, devices and places that are found. */
    private List<List<String>> search(String text) {
        CitySearch.Result result = new CitySearch(text).find(snapshot(NOW), "en");
        return Stream.of(result.streets(), result.devices(), result.places())
                .map(found -> found.stream()
                        .map(feature -> feature.entity().name("en"))
                        .toList())
                .toList();
    }

    private static CityEntity road(String name, double from, double to) {
        return CityEntity.of(CityVocabulary.ROAD, name)
                .withLocation(
                        GEOMETRY.createLineString(new Coordinate[] {new Coordinate(from, 28), new Coordinate(to, 28)}));
    }

    private static CityEntity building(String name, double west, double degrees) {
        return CityEntity.of(CityVocabulary.BUILDING, name)
                .withLocation(GEOMETRY.toGeometry(new Envelope(west, west + degrees, 28, 28 + degrees)));
    }

    private static CityEntity device(String type, String name) {
        return CityEntity.of(type, name)
                .withProperty(CityVocabulary.PERIOD, 60)
                .withLocation(GEOMETRY.createPoint(new Coordinate(113, 28)));
    }

    private CityMapSnapshot snapshot(Instant moment) {
        return new CityMapSnapshot(twin.readModel().now(), moment);
    }

    private ConditionGrade grade(CityEntity entity, Instant moment) {
        return snapshot(moment).feature(entity.id()).orElseThrow().grade();
    }

    private Optional<CityMapSnapshot.FigureValue> figure(String key) {
        return snapshot(NOW).figure(snapshot(NOW).domains().all().figures().get(key));
    }
}

package org.chancery.features.city.twin.rdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.SparqlService;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinFixture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Tests the knowledge graph of the synthetic city. */
@TestInstance(Lifecycle.PER_CLASS)
class JenaKnowledgeGraphTest {

    private static final Instant NOON = Instant.parse("2026-12-01T04:00:00Z");

    private final List<CityEntity> city = SyntheticCity.entities(1, 600);

    private TwinFixture twin;
    private JenaKnowledgeGraph graph;

    @BeforeAll
    void describe(@TempDir Path directory) {
        twin = TwinFixture.start(directory, Clock.fixed(NOON, ZoneOffset.UTC));
        twin.describe(city.subList(0, 100)); // the graph loads these at startup and receives the rest as events
        graph = new JenaKnowledgeGraph(twin.journal(), twin.readModel(Actor.TWIN));
        twin.describe(city.subList(100, city.size()));
    }

    @AfterAll
    void close() throws Exception {
        graph.close();
        twin.close();
    }

    @Test
    void jamAffectsTheCorridorsDevicesAndNeighbours() {
        CityEntity entry = first(it ->
                it.value(CityVocabulary.ENTRY).filter(Boolean.TRUE::equals).isPresent());

        Map<String, List<String>> touched = graph.findAffected(entry.id());

        assertThat(touched.get(CityVocabulary.CORRIDOR)).containsExactly(SyntheticCity.CORRIDOR);
        for (String type :
                List.of(CityVocabulary.SIGNAL, CityVocabulary.SIGN, CityVocabulary.BUS_LINE, CityVocabulary.ROAD)) {
            assertThat(touched.get(type))
                    .isNotEmpty()
                    .isEqualTo(ids(type, CityVocabulary.ON_CORRIDOR, SyntheticCity.CORRIDOR));
            assertThat(graph.findAffected(SyntheticCity.CORRIDOR).get(type)).isEqualTo(touched.get(type));
        }
        assertThat(touched.get(CityVocabulary.COMPANY))
                .isNotEmpty()
                .hasSizeLessThan(
                        twin.readModel().now().ofType(CityVocabulary.COMPANY).size() / 2);
        assertThat(touched).containsKey(CityVocabulary.DISTRICT).doesNotContainKey(CityVocabulary.POST);
    }

    @Test
    void badAirTouchesTheSchoolsCompaniesAndPostsOfItsDistrict() {
        String district = first(it -> it.type().equals(CityVocabulary.SCHOOL))
                .links(CityVocabulary.IN_DISTRICT)
                .getFirst();

        for (String subject : List.of(
                district,
                ids(CityVocabulary.AIR_STATION, CityVocabulary.IN_DISTRICT, district)
                        .getFirst())) {
            Map<String, List<String>> touched = graph.findAffected(subject);
            assertThat(touched.get(CityVocabulary.POST))
                    .hasSize(7)
                    .isEqualTo(ids(CityVocabulary.POST, CityVocabulary.IN_DISTRICT, district));
            assertThat(touched.get(CityVocabulary.SCHOOL))
                    .containsAll(ids(CityVocabulary.SCHOOL, CityVocabulary.IN_DISTRICT, district));
            assertThat(touched.get(CityVocabulary.COMPANY))
                    .containsAll(ids(CityVocabulary.COMPANY, CityVocabulary.IN_DISTRICT, district));
        }
    }

    @Test
    void townConformsToTheShapesAndViolationsAreExplained() {
        assertThat(city.stream()
                        .filter(it -> !it.type().equals(CityVocabulary.BUILDING)
                                || it.id().endsWith("1"))
                        .flatMap(it -> graph.validate(it).stream()))
                .isEmpty();

        assertThat(graph.validate(
                        CityEntity.of(CityVocabulary.DETECTOR, "x").withProperty(CityVocabulary.PERIOD, "often")))
                .containsExactly(
                        "location must be a Point.",
                        "observes must point to one Road.",
                        "period is one number from 1 to 86400, in seconds.");
    }

    @Test
    void readingsAreObservationsAtOnceButNoneOfAHousehold() {
        String shop = first(it -> it.type().equals(CityVocabulary.METER) && !it.isPersonal())
                .id();
        String home = first(CityEntity::isPersonal).id();
        twin.append(
                new SensorReading(shop, CityVocabulary.POWER, NOON, 4.5, 1, ReadingQuality.TRUSTED),
                new SensorReading(shop, CityVocabulary.ENERGY, NOON, 9.0, 1, ReadingQuality.STUCK),
                new SensorReading(home, CityVocabulary.POWER, NOON, 0.7, 1, ReadingQuality.TRUSTED));

        assertThat(
                        rows(
                                "SELECT ?meter (xsd:decimal(?kW) AS ?v) { ?meter a city:Meter, sosa:Sensor ; city:power|city:energy ?kW }"))
                .containsExactly(shop + ",4.5");
        assertThat(
                        rows(
                                "SELECT ?by ?quality { ?o a sosa:Observation ; sosa:madeBySensor ?by ; city:quality ?quality }"))
                .containsExactlyInAnyOrder(shop + ",TRUSTED", shop + ",STUCK");
        assertThat(rows("SELECT ?s FROM <urn:chancery:graph:reported> { ?s ?p ?o FILTER(?o = 0.7e0) }"))
                .isEmpty();
    }

    @Test
    void placesAreAskedByGeoSparqlAndWhatIsRemovedIsGone() {
        CityEntity station = first(it -> it.type().equals(CityVocabulary.AIR_STATION));
        CityEntity kiosk =
                CityEntity.of("Kiosk", "1").withLocation(station.location().orElseThrow());
        String within = "SELECT ?district { ?kiosk a ngsi:Kiosk ; geo:hasGeometry/geo:asWKT ?point ."
                + " ?district a city:District ; geo:hasGeometry/geo:asWKT ?area FILTER(geof:sfWithin(?point, ?area)) }";

        twin.append(new TwinEvent.EntityUpserted(kiosk));
        assertThat(rows(within)).isEqualTo(station.links(CityVocabulary.IN_DISTRICT));

        twin.append(new TwinEvent.EntityRemoved(kiosk.id()));
        assertThat(rows("SELECT ?s { ?s ?p ?o FILTER(STRSTARTS(STR(?s), '" + kiosk.id() + "')) }"))
                .isEmpty();
        assertThat(
                        rows(
                                "SELECT (xsd:integer(geof:distance('POINT (113 60)', 'POINT (113.01 60)', uom:metre)) AS ?m) {}"))
                .containsExactly("555");
    }

    private List<String> rows(String query) {
        SparqlService.Response response = graph.sparql()
                .handle(new SparqlService.Request(
                        "POST", "", "application/sparql-query", "text/csv", query.getBytes(StandardCharsets.UTF_8)));
        String text = new String(response.body(), StandardCharsets.UTF_8);
        assertThat(response.status()).as(text).isEqualTo(200);
        return text.lines().skip(1).toList();
    }

    private CityEntity first(Predicate<CityEntity> wanted) {
        return city.stream().filter(wanted).findFirst().orElseThrow();
    }

    private List<String> ids(String type, String link, String to) {
        return city.stream()
                .filter(it -> it.type().equals(type) && it.links(link).contains(to))
                .map(CityEntity::id)
                .sorted()
                .toList();
    }
}

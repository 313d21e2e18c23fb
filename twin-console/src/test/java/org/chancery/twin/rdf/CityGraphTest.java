package org.chancery.twin.rdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.chancery.engine.ControlRoom;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Sparql;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Tests the knowledge graph of the synthetic city. */
@TestInstance(Lifecycle.PER_CLASS)
class CityGraphTest {

    private static final Instant NOON = Instant.parse("2026-12-01T04:00:00Z");

    private final List<Entity> town = SyntheticCity.entities(1, 600);

    private TrialTwin twin;
    private CityGraph graph;

    @BeforeAll
    void describe(@TempDir Path folder) {
        twin = TrialTwin.start(folder, Clock.fixed(NOON, ZoneOffset.UTC));
        twin.describe(town.subList(0, 100)); // the graph loads these at startup and receives the rest as events
        graph = new CityGraph(twin.journal(), twin.mirror(ControlRoom.TWIN));
        twin.describe(town.subList(100, town.size()));
    }

    @AfterAll
    void close() throws Exception {
        graph.close();
        twin.close();
    }

    @Test
    void aJamTouchesItsCorridorsDevices_andWhatStandsAlongIt() {
        Entity entry =
                first(it -> it.value(Terms.ENTRY).filter(Boolean.TRUE::equals).isPresent());

        Map<String, List<String>> touched = graph.touched(entry.id());

        assertThat(touched.get(Terms.CORRIDOR)).containsExactly(SyntheticCity.CORRIDOR);
        for (String type : List.of(Terms.SIGNAL, Terms.SIGN, Terms.BUS_LINE, Terms.ROAD)) {
            assertThat(touched.get(type)).isNotEmpty().isEqualTo(ids(type, Terms.ON_CORRIDOR, SyntheticCity.CORRIDOR));
            assertThat(graph.touched(SyntheticCity.CORRIDOR).get(type)).isEqualTo(touched.get(type));
        }
        assertThat(touched.get(Terms.COMPANY))
                .isNotEmpty()
                .hasSizeLessThan(twin.mirror().now().ofType(Terms.COMPANY).size() / 2);
        assertThat(touched).containsKey(Terms.DISTRICT).doesNotContainKey(Terms.POST);
    }

    @Test
    void badAirTouchesTheSchoolsCompaniesAndPostsOfItsDistrict() {
        String district = first(it -> it.type().equals(Terms.SCHOOL))
                .links(Terms.IN_DISTRICT)
                .getFirst();

        for (String subject : List.of(
                district, ids(Terms.AIR_STATION, Terms.IN_DISTRICT, district).getFirst())) {
            Map<String, List<String>> touched = graph.touched(subject);
            assertThat(touched.get(Terms.POST)).hasSize(7).isEqualTo(ids(Terms.POST, Terms.IN_DISTRICT, district));
            assertThat(touched.get(Terms.SCHOOL)).containsAll(ids(Terms.SCHOOL, Terms.IN_DISTRICT, district));
            assertThat(touched.get(Terms.COMPANY)).containsAll(ids(Terms.COMPANY, Terms.IN_DISTRICT, district));
        }
    }

    @Test
    void theTownKeepsToTheShapes_andWhatDoesNotIsToldWhy() {
        assertThat(town.stream()
                        .filter(it ->
                                !it.type().equals(Terms.BUILDING) || it.id().endsWith("1"))
                        .flatMap(it -> graph.violations(it).stream()))
                .isEmpty();

        assertThat(graph.violations(Entity.of(Terms.DETECTOR, "x").having(Terms.PERIOD, "often")))
                .containsExactly(
                        "location must be a Point.",
                        "observes must point to one Road.",
                        "period is one number from 1 to 86400, in seconds.");
    }

    @Test
    void readingsAreObservationsAtOnce_butNoneOfAHousehold() {
        String shop =
                first(it -> it.type().equals(Terms.METER) && !it.isPersonal()).id();
        String home = first(Entity::isPersonal).id();
        twin.append(
                new Reading(shop, Terms.POWER, NOON, 4.5, 1, Quality.TRUSTED),
                new Reading(shop, Terms.ENERGY, NOON, 9.0, 1, Quality.STUCK),
                new Reading(home, Terms.POWER, NOON, 0.7, 1, Quality.TRUSTED));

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
    void placesAreAskedByGeoSparql_andWhatIsRemovedIsGone() {
        Entity station = first(it -> it.type().equals(Terms.AIR_STATION));
        Entity kiosk = Entity.of("Kiosk", "1").at(station.location().orElseThrow());
        String within = "SELECT ?district { ?kiosk a ngsi:Kiosk ; geo:hasGeometry/geo:asWKT ?point ."
                + " ?district a city:District ; geo:hasGeometry/geo:asWKT ?area FILTER(geof:sfWithin(?point, ?area)) }";

        twin.append(new Event.Described(kiosk));
        assertThat(rows(within)).isEqualTo(station.links(Terms.IN_DISTRICT));

        twin.append(new Event.Removed(kiosk.id()));
        assertThat(rows("SELECT ?s { ?s ?p ?o FILTER(STRSTARTS(STR(?s), '" + kiosk.id() + "')) }"))
                .isEmpty();
        assertThat(
                        rows(
                                "SELECT (xsd:integer(geof:distance('POINT (113 60)', 'POINT (113.01 60)', uom:metre)) AS ?m) {}"))
                .containsExactly("555");
    }

    private List<String> rows(String query) {
        Sparql.Answer answer = graph.sparql()
                .answer(new Sparql.Request(
                        "POST", "", "application/sparql-query", "text/csv", query.getBytes(StandardCharsets.UTF_8)));
        String text = new String(answer.body(), StandardCharsets.UTF_8);
        assertThat(answer.status()).as(text).isEqualTo(200);
        return text.lines().skip(1).toList();
    }

    private Entity first(Predicate<Entity> wanted) {
        return town.stream().filter(wanted).findFirst().orElseThrow();
    }

    private List<String> ids(String type, String link, String to) {
        return town.stream()
                .filter(it -> it.type().equals(type) && it.links(link).contains(to))
                .map(Entity::id)
                .sorted()
                .toList();
    }
}

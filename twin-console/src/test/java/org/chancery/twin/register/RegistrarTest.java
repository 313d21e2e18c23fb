package org.chancery.twin.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.chancery.engine.Dispatch.Grant;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.State;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Point;

/** Companies and licences granted by cases appear in the twin. */
class RegistrarTest {

    private static final Instant NOON = Instant.parse("2026-12-01T04:00:00Z");
    private static final String CODE = "91650102MA7ABCDE1X";

    private final List<Grant> grants = new ArrayList<>();

    private TrialTwin twin;
    private Registrar registrar;

    @BeforeEach
    void start(@TempDir Path folder) {
        twin = TrialTwin.start(folder, Clock.fixed(NOON, ZoneOffset.UTC));
        registrar = new Registrar(
                (since, facts, most) -> grants.stream()
                        .filter(grant -> !grant.at().isBefore(since))
                        .sorted(Comparator.comparing(Grant::at))
                        .limit(most)
                        .toList(),
                twin.journal(),
                twin.mirror());
    }

    @AfterEach
    void stop() throws InterruptedException {
        registrar.close();
        twin.close();
    }

    @Test
    void aNewCompanyStandsAtItsAddress_withItsLicence() {
        Point door = new GeometryFactory().createPoint(new Coordinate(113, 28));
        twin.append(new Event.Described(
                Entity.of(Terms.BUILDING, "4").called("磨坊巷4号", "4 Mill Lane").at(door)));
        grants.add(new Grant(
                "EST-1", "est", NOON, Map.of(), Map.of("companyName", "远山", "creditCode", CODE, "address", "磨坊巷4号")));

        registrar.round();

        State city = twin.mirror().now();
        Entity company = city.entity(Terms.id(Terms.COMPANY, CODE)).orElseThrow();
        assertThat(company.name("en")).isEqualTo("远山");
        assertThat(company.location()).contains(door);
        assertThat(city.ofType(Terms.LICENCE))
                .extracting(it -> it.links(Terms.HOLDER))
                .containsExactly(List.of(company.id()));
    }

    @ParameterizedTest
    @CsvSource({
        "磨坊巷4号3栋５０１室, 4",
        "磨坊巷４号, 4",
        "'mill  lane 4, second floor', 4",
        "Mill Lane 41, ''",
        "Mill Lane 4-1, ''",
        "磨坊巷4号附1号, ''",
        "磨坊巷5号, ''",
        "磨坊巷5号东楼201室, east"
    })
    void aRoomMayFollowTheAddress_butNoPlaceIsGuessed(String address, String building) {
        twin.describe(List.of(
                building("4", "Mill Lane 4", "磨坊巷4号"),
                building("east", "磨坊巷5号东楼", "磨坊巷5号"),
                building("west", "磨坊巷5号西楼", "磨坊巷5号"),
                Entity.of(Terms.PARCEL, "p").having(Terms.STREET_ADDRESS, "磨坊巷4号")));
        grants.add(company(address));
        registrar.round();

        assertThat(company().links(Terms.IN_BUILDING))
                .isEqualTo(building.isEmpty() ? List.of() : List.of(Terms.id(Terms.BUILDING, building)));
    }

    @Test
    void aCompanyThatWasThereBeforeItsBuildingMovesIn() {
        grants.add(company("磨坊巷4号"));
        registrar.round();
        grants.clear();
        twin.describe(List.of(building("4", "The Mill", "磨坊巷4号")));
        registrar.round();

        assertThat(twin.mirror().now().entities())
                .filteredOn(it -> it.links(Terms.IN_BUILDING).contains(Terms.id(Terms.BUILDING, "4")))
                .extracting(Entity::type)
                .containsExactlyInAnyOrder(Terms.COMPANY, Terms.LICENCE);
    }

    /** {@code -Dchancery.towns=N} sets the number of seeds. */
    @Test
    void theTownHasEveryAddressThatRegistrationAccepts() throws IOException {
        List<String> library;
        try (InputStream file = getClass().getResourceAsStream("/org/chancery/processes/est/demo-addresses.csv")) {
            library = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> Character.isDigit(line.charAt(0)))
                    .map(line -> line.split(","))
                    .flatMap(row -> IntStream.rangeClosed(Integer.parseInt(row[2]), Integer.parseInt(row[3]))
                            .mapToObj(number -> row[1] + number + "号"))
                    .toList();
        }
        for (int seed = 1; seed <= Integer.getInteger("chancery.towns", 2); seed++) {
            Sites town = new Sites(SyntheticCity.entities(seed, 0));
            Entity company = Entity.of(Terms.COMPANY, CODE);
            assertThat(library)
                    .contains("示范路88号")
                    .filteredOn(address -> town.place(company.having(Terms.STREET_ADDRESS, address))
                            .flatMap(Entity::location)
                            .isEmpty())
                    .as("not in the town of seed %d", seed)
                    .isEmpty();
        }
    }

    private static Entity building(String key, String name, String address) {
        return Entity.of(Terms.BUILDING, key).called(name, name).having(Terms.STREET_ADDRESS, address);
    }

    private static Grant company(String address) {
        return new Grant(
                "EST-1", "est", NOON, Map.of(), Map.of("companyName", "远山", "creditCode", CODE, "address", address));
    }

    private Entity company() {
        return twin.mirror().now().entity(Terms.id(Terms.COMPANY, CODE)).orElseThrow();
    }

    @Test
    void noNameIsOneThatMeansSomethingElseInTheCityOrInNgsiLd() {
        grants.add(new Grant(
                "EST-1", "est", NOON, Map.of(), Map.of("companyName", "远山", "creditCode", CODE, "scope", "茶")));

        registrar.round();

        assertThat(twin.mirror().now().entities())
                .flatMap(entity -> entity.attributes().keySet())
                .isNotEmpty()
                .doesNotContain("scope", Terms.SERVICE);
    }

    @Test
    void noneIsMissed_howeverManyCloseAtOnce_orHoweverLateOneShows() {
        IntStream.range(0, 450).forEach(n -> grants.add(permit(n, NOON)));
        registrar.round();
        grants.add(permit(450, NOON.minusSeconds(30)));
        registrar.round();

        assertThat(twin.mirror().now().ofType(Terms.LICENCE))
                .hasSize(451)
                .allMatch(it -> it.location().isEmpty());
    }

    private static Grant permit(int number, Instant at) {
        return new Grant("K-" + number, "kiosk", at, Map.of("kiosks", "摊/" + number), Map.of("address", "nowhere"));
    }
}

package org.chancery.features.city.twin.register;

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
import org.chancery.features.city.api.CityCaseService.Grant;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.features.city.twin.simulation.SyntheticCity;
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
class GrantImporterTest {

    private static final Instant NOON = Instant.parse("2026-12-01T04:00:00Z");
    private static final String CODE = "91650102MA7ABCDE1X";

    private final List<Grant> grants = new ArrayList<>();

    private TwinFixture twin;
    private GrantImporter importer;

    @BeforeEach
    void start(@TempDir Path directory) {
        twin = TwinFixture.start(directory, Clock.fixed(NOON, ZoneOffset.UTC));
        importer = new GrantImporter(
                (since, facts, limit) -> grants.stream()
                        .filter(grant -> !grant.at().isBefore(since))
                        .sorted(Comparator.comparing(Grant::at))
                        .limit(limit)
                        .toList(),
                twin.journal(),
                twin.readModel());
    }

    @AfterEach
    void stop() throws InterruptedException {
        importer.close();
        twin.close();
    }

    @Test
    void newCompanyAppearsAtItsAddressWithItsLicence() {
        Point location = new GeometryFactory().createPoint(new Coordinate(113, 28));
        twin.append(new TwinEvent.EntityUpserted(CityEntity.of(CityVocabulary.BUILDING, "4")
                .withName("磨坊巷4号", "4 Mill Lane")
                .withLocation(location)));
        grants.add(new Grant(
                "EST-1", "est", NOON, Map.of(), Map.of("companyName", "远山", "creditCode", CODE, "address", "磨坊巷4号")));

        importer.importGrants();

        CityState city = twin.readModel().now();
        CityEntity company =
                city.entity(CityVocabulary.id(CityVocabulary.COMPANY, CODE)).orElseThrow();
        assertThat(company.name("en")).isEqualTo("远山");
        assertThat(company.location()).contains(location);
        assertThat(city.ofType(CityVocabulary.LICENCE))
                .extracting(it -> it.links(CityVocabulary.HOLDER))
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
    void roomMayFollowTheAddressButNoPlaceIsGuessed(String address, String building) {
        twin.describe(List.of(
                building("4", "Mill Lane 4", "磨坊巷4号"),
                building("east", "磨坊巷5号东楼", "磨坊巷5号"),
                building("west", "磨坊巷5号西楼", "磨坊巷5号"),
                CityEntity.of(CityVocabulary.PARCEL, "p").withProperty(CityVocabulary.STREET_ADDRESS, "磨坊巷4号")));
        grants.add(company(address));
        importer.importGrants();

        assertThat(company().links(CityVocabulary.IN_BUILDING))
                .isEqualTo(
                        building.isEmpty() ? List.of() : List.of(CityVocabulary.id(CityVocabulary.BUILDING, building)));
    }

    @Test
    void companyThatWasThereBeforeItsBuildingMovesIn() {
        grants.add(company("磨坊巷4号"));
        importer.importGrants();
        grants.clear();
        twin.describe(List.of(building("4", "The Mill", "磨坊巷4号")));
        importer.importGrants();

        assertThat(twin.readModel().now().entities())
                .filteredOn(it ->
                        it.links(CityVocabulary.IN_BUILDING).contains(CityVocabulary.id(CityVocabulary.BUILDING, "4")))
                .extracting(CityEntity::type)
                .containsExactlyInAnyOrder(CityVocabulary.COMPANY, CityVocabulary.LICENCE);
    }

    /** {@code -Dchancery.towns=N} sets the number of seeds. */
    @Test
    void townHasEveryAddressThatRegistrationAccepts() throws IOException {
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
            AddressResolver resolver = new AddressResolver(SyntheticCity.entities(seed, 0));
            CityEntity company = CityEntity.of(CityVocabulary.COMPANY, CODE);
            assertThat(library)
                    .contains("示范路88号")
                    .filteredOn(address -> resolver.locate(company.withProperty(CityVocabulary.STREET_ADDRESS, address))
                            .flatMap(CityEntity::location)
                            .isEmpty())
                    .as("not in the town of seed %d", seed)
                    .isEmpty();
        }
    }

    private static CityEntity building(String key, String name, String address) {
        return CityEntity.of(CityVocabulary.BUILDING, key)
                .withName(name, name)
                .withProperty(CityVocabulary.STREET_ADDRESS, address);
    }

    private static Grant company(String address) {
        return new Grant(
                "EST-1", "est", NOON, Map.of(), Map.of("companyName", "远山", "creditCode", CODE, "address", address));
    }

    private CityEntity company() {
        return twin.readModel()
                .now()
                .entity(CityVocabulary.id(CityVocabulary.COMPANY, CODE))
                .orElseThrow();
    }

    @Test
    void noNameIsOneThatMeansSomethingElseInTheCityOrInNgsiLd() {
        grants.add(new Grant(
                "EST-1", "est", NOON, Map.of(), Map.of("companyName", "远山", "creditCode", CODE, "scope", "茶")));

        importer.importGrants();

        assertThat(twin.readModel().now().entities())
                .flatMap(entity -> entity.attributes().keySet())
                .isNotEmpty()
                .doesNotContain("scope", CityVocabulary.SERVICE);
    }

    @Test
    void noneIsMissedHoweverManyCloseAtOnceOrHoweverLateOneShows() {
        IntStream.range(0, 450).forEach(n -> grants.add(permit(n, NOON)));
        importer.importGrants();
        grants.add(permit(450, NOON.minusSeconds(30)));
        importer.importGrants();

        assertThat(twin.readModel().now().ofType(CityVocabulary.LICENCE))
                .hasSize(451)
                .allMatch(it -> it.location().isEmpty());
    }

    private static Grant permit(int number, Instant at) {
        return new Grant("K-" + number, "kiosk", at, Map.of("kiosks", "摊/" + number), Map.of("address", "nowhere"));
    }
}

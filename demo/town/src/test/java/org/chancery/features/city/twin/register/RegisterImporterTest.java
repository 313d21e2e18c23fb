package org.chancery.features.city.twin.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.api.CityCaseService.Grant;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.RegisterService.Change;
import org.chancery.features.registers.RegisterService.Changes;
import org.chancery.features.registers.RegisterService.Entry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Point;

/** The register of companies, and the licences that cases grant, appear in the twin. */
class RegisterImporterTest {

    private static final Instant NOON = Instant.parse("2026-12-01T04:00:00Z");
    private static final String CODE = "91650102MA7ABCDE1X";

    private final List<Grant> grants = new ArrayList<>();
    private final List<Entry> written = new ArrayList<>();
    private boolean declared = true;
    private String followed = "companies";
    private int entriesRead;

    private TwinFixture twin;
    private RegisterImporter importer;

    @BeforeEach
    void start(@TempDir Path directory) {
        twin = TwinFixture.start(directory, Clock.fixed(NOON, ZoneOffset.UTC));
        importer = newImporter(twin);
    }

    private RegisterImporter newImporter(TwinFixture node) {
        return new RegisterImporter(
                (since, facts, limit) -> grants.stream()
                        .filter(grant -> !grant.at().isBefore(since))
                        .sorted(Comparator.comparing(Grant::at))
                        .limit(limit)
                        .toList(),
                this::changes,
                node.journal(),
                node.readModel());
    }

    private Changes changes(String register, String after) {
        if (!declared || !register.equals(followed)) {
            throw new EngineException.NotFound("register", register);
        }
        int from = after.isEmpty() ? 0 : Integer.parseInt(after);
        int until = Math.min(written.size(), from + RegisterService.MAX_CHANGES);
        entriesRead += until - from;
        return new Changes(List.copyOf(written.subList(from, until)), String.valueOf(until));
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
                "EST-1", "est", NOON, Map.of("business", "B-7"), Map.of("creditCode", CODE, "address", "磨坊巷4号")));
        write(CODE, false, Map.of("companyName", "远山", "address", "磨坊巷4号", "licenceNumber", "B-7"));

        importer.poll();

        CityState city = twin.readModel().now();
        CityEntity company =
                city.entity(CityVocabulary.id(CityVocabulary.COMPANY, CODE)).orElseThrow();
        assertThat(company.name("en")).isEqualTo("远山");
        assertThat(company.location()).contains(location);
        assertThat(city.ofType(CityVocabulary.LICENCE))
                .extracting(it -> it.name("en"), it -> it.links(CityVocabulary.HOLDER))
                .containsExactly(tuple("B-7", List.of(company.id())));
    }

    @Test
    void changeKeepsWhatAnOperatorSetUntilTheCompanyMoves() {
        Point pinned = new GeometryFactory().createPoint(new Coordinate(113, 28));
        twin.describe(List.of(building("4", "The Mill", "磨坊巷4号"), building("5", "The Barn", "磨坊巷5号")));
        write(CODE, false, Map.of("address", "磨坊巷4号", "scope", List.of("retail", "catering")));
        importer.poll();
        assertThat(company().value(CityVocabulary.BUSINESS_SCOPE)).contains("retail, catering");
        twin.describe(List.of(company().withLocation(pinned).withProperty(CityVocabulary.SECTOR, "retail")));

        write(CODE, false, Map.of("companyName", "近水", "address", "磨坊巷4号"));
        importer.poll();
        assertThat(company().name("en")).isEqualTo("近水");
        assertThat(company().value(CityVocabulary.BUSINESS_SCOPE)).isEmpty();
        assertThat(company().location()).contains(pinned);

        writeCompany("磨坊巷5号");
        importer.poll();
        assertThat(company().location()).isEmpty();
        assertThat(company().value(CityVocabulary.SECTOR)).contains("retail");
        assertThat(List.of(
                        company(),
                        twin.readModel()
                                .now()
                                .ofType(CityVocabulary.LICENCE)
                                .iterator()
                                .next()))
                .extracting(it -> it.links(CityVocabulary.IN_BUILDING))
                .containsOnly(List.of(CityVocabulary.id(CityVocabulary.BUILDING, "5")));
    }

    @Test
    void nextLeaderContinuesAndRemovesAClosedCompanyWithItsLicence(@TempDir Path directory) throws Exception {
        writeCompany("磨坊巷4号");
        importer.poll();
        assertThat(twin.readModel().now().entities()).hasSize(2);
        write(CODE, true, Map.of());

        try (TwinFixture standby = twin.standby(directory);
                RegisterImporter next = newImporter(standby)) {
            standby.becomeLeader();
            next.poll();

            assertThat(standby.readModel().now().entities()).isEmpty();
            assertThat(entriesRead).isEqualTo(2);
        }
    }

    @Test
    void largeLoadIsReadInStepsAndOnlyALimitedNumberOfCompaniesIsKept() {
        twin.describe(List.of(building("4", "The Mill", "磨坊巷4号")));
        IntStream.range(0, 3_000).forEach(n -> write("far-" + n, false, Map.of("address", "nowhere")));
        IntStream.range(0, 9_000).forEach(n -> write("near-" + n, false, Map.of("address", "磨坊巷4号")));
        write("near-0", false, Map.of("companyName", "近水", "address", "磨坊巷4号"));

        importer.poll();
        assertThat(entriesRead).isEqualTo(5_000);
        importer.poll();
        importer.poll();

        assertThat(entriesRead).isEqualTo(written.size());
        assertThat(twin.readModel().now().ofType(CityVocabulary.LICENCE).size()).isEqualTo(10_000);
        assertThat(twin.readModel().now().ofType(CityVocabulary.COMPANY))
                .hasSize(10_000)
                .anyMatch(it -> it.name("en").equals("近水"))
                .filteredOn(it -> it.links(CityVocabulary.IN_BUILDING).isEmpty())
                .hasSize(2_000);
    }

    @Test
    void parcelKeepsItsImportedBoundaryOrElseAppearsAtItsAddressUntilItIsClosed() {
        followed = "land-parcels";
        Geometry boundary =
                new GeometryFactory().createPoint(new Coordinate(113, 28)).buffer(0.001);
        twin.describe(List.of(CityEntity.of(CityVocabulary.PARCEL, "A").withLocation(boundary)));
        write("A", false, Map.of("location", "磨坊巷5号", "area", 96.5, "landUse", "industrial"));
        write("B", false, Map.of("location", "磨坊巷4号", "area", 80, "landUse", "residential"));
        importer.poll();
        CityEntity mill = building("4", "The Mill", "磨坊巷4号").withLocation(boundary);
        twin.describe(List.of(mill));
        importer.poll();

        assertThat(twin.readModel().now().ofType(CityVocabulary.PARCEL))
                .extracting(
                        it -> it.value("use").orElseThrow(),
                        it -> it.value("area").orElseThrow(),
                        CityEntity::location,
                        it -> it.links("building"))
                .containsExactly(
                        tuple("industry", 96.5, Optional.of(boundary), List.of()),
                        tuple("dwelling", 80.0, Optional.empty(), List.of(mill.id())));

        write("A", true, Map.of());
        importer.poll();
        assertThat(twin.readModel().now().ofType(CityVocabulary.PARCEL)).hasSize(1);
    }

    @Test
    void licencesAppearWhileNoRegisterOfCompaniesIsDeclared() {
        declared = false;
        grants.add(permit(1, NOON));

        importer.poll();

        assertThat(twin.readModel().now().entities()).hasSize(1);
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
        writeCompany(address);
        importer.poll();

        assertThat(company().links(CityVocabulary.IN_BUILDING))
                .isEqualTo(
                        building.isEmpty() ? List.of() : List.of(CityVocabulary.id(CityVocabulary.BUILDING, building)));
    }

    @Test
    void companyThatWasThereBeforeItsBuildingMovesIn() {
        writeCompany("磨坊巷4号");
        importer.poll();
        twin.describe(List.of(building("4", "The Mill", "磨坊巷4号")));
        importer.poll();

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
        try (InputStream file =
                getClass().getResourceAsStream("/org/chancery/packs/business-registration/demo/streets.csv")) {
            library = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> Character.isDigit(line.charAt(0)))
                    .map(line -> line.split("[/,]"))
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

    private void writeCompany(String address) {
        write(CODE, false, Map.of("companyName", "远山", "address", address));
    }

    private void write(String code, boolean closed, Map<String, Object> values) {
        Change change = closed ? Change.CLOSE : Change.LOAD;
        written.add(new Entry(
                code, 1, LocalDate.EPOCH, closed, change, NOON, Optional.empty(), values, Set.of(), Set.of()));
    }

    private CityEntity company() {
        return twin.readModel()
                .now()
                .entity(CityVocabulary.id(CityVocabulary.COMPANY, CODE))
                .orElseThrow();
    }

    @Test
    void noNameIsOneThatMeansSomethingElseInTheCityOrInNgsiLd() {
        write(CODE, false, Map.of("companyName", "远山", "scope", "茶"));
        grants.add(permit(1, NOON));

        importer.poll();

        assertThat(twin.readModel().now().entities())
                .flatMap(entity -> entity.attributes().keySet())
                .isNotEmpty()
                .doesNotContain("scope", CityVocabulary.SERVICE);
    }

    @Test
    void noneIsMissedHoweverManyCloseAtOnceOrHoweverLateOneShows() {
        IntStream.range(0, 450).forEach(n -> grants.add(permit(n, NOON)));
        importer.poll();
        grants.add(permit(450, NOON.minusSeconds(30)));
        importer.poll();

        assertThat(twin.readModel().now().ofType(CityVocabulary.LICENCE))
                .hasSize(451)
                .allMatch(it -> it.location().isEmpty());
    }

    private static Grant permit(int number, Instant at) {
        return new Grant("K-" + number, "kiosk", at, Map.of("kiosks", "摊/" + number), Map.of("address", "nowhere"));
    }
}

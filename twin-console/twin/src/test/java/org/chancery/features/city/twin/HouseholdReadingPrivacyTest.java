package org.chancery.features.city.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Household meter readings are hidden from all users, in every query and for every point in time. */
class HouseholdReadingPrivacyTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final CityEntity HOME = CityEntity.of(CityVocabulary.METER, "home");
    private static final CityEntity SCHOOL = CityEntity.of(CityVocabulary.METER, "school");
    private static final Actor OPERATOR = actorWithRole(Actor.Role.CITY_OPERATOR);

    @TempDir
    private Path directory;

    private final ManuallySetClock clock = new ManuallySetClock(NOON);
    private TwinFixture twin;

    /** The home's meter is flagged as personal a minute after its first report. */
    @BeforeEach
    void start() {
        twin = TwinFixture.start(directory, clock);
        for (CityEntity meter : List.of(SCHOOL, HOME)) {
            twin.append(
                    new TwinEvent.EntityUpserted(meter),
                    reading(meter),
                    new IngestFault(meter.id(), IngestFault.Kind.GAP, NOON, 1, Map.of()),
                    new IngestFault(
                            "", IngestFault.Kind.FORGED, NOON.minusSeconds(1), 1, Map.of("claimed", meter.id())),
                    new DeviceCommand(
                            meter.id(),
                            "case",
                            meter.id(),
                            CityVocabulary.SWITCH,
                            "on",
                            DeviceCommand.Stage.CONFIRMED,
                            NOON,
                            ""));
        }
        assertThat(twin.readModel(OPERATOR).at(NOON).reported(HOME.id())).isNotEmpty();
        twin.restart(() -> {});
        clock.set(NOON.plusSeconds(60));
        twin.describe(List.of(HOME.withProperty(CityVocabulary.PERSONAL, true)));
        clock.set(NOON.plusSeconds(120));
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Actor actorWithRole(Actor.Role role) {
        return new Actor("somebody", "city", Set.of(role), Set.of("city"));
    }

    private static SensorReading reading(CityEntity meter) {
        return new SensorReading(meter.id(), CityVocabulary.POWER, NOON, 1.5, 1, ReadingQuality.TRUSTED);
    }

    private void assertOnlySchoolVisible() {
        TwinReadModel readModel = twin.readModel(OPERATOR);
        for (CityState state : List.of(readModel.now(), readModel.at(NOON), readModel.at(Instant.MAX))) {
            assertThat(state.reported(HOME.id())).isEmpty();
            assertThat(state.desired(HOME.id())).isEmpty();
            assertThat(state.reported(SCHOOL.id())).hasSize(1);
            assertThat(state.desired(SCHOOL.id())).hasSize(1);
        }
        assertThat(readModel.readings(HOME.id(), CityVocabulary.POWER, Instant.MIN, Instant.MAX, 9))
                .isEmpty();
        assertThat(readModel.readings(SCHOOL.id(), CityVocabulary.POWER, Instant.MIN, Instant.MAX, 9))
                .hasSize(1);
        assertThat(readModel.faults(HOME.id(), Instant.MIN, Instant.MAX, 9)).isEmpty();
        assertThat(readModel.faults("", Instant.MIN, Instant.MAX, 1))
                .map(IngestFault::device)
                .containsExactly(SCHOOL.id());
        assertThat(readModel.faults("", Instant.MIN, Instant.MAX, 9))
                .hasSize(2)
                .asString()
                .doesNotContain(HOME.id());
        assertThat(readModel.commands("case")).map(DeviceCommand::device).containsExactly(SCHOOL.id());
        assertThatThrownBy(() -> readModel.proof(HOME.id(), CityVocabulary.POWER, NOON))
                .isInstanceOf(EngineException.NotFound.class);
        assertThat(twin.readModel().readings(HOME.id(), CityVocabulary.POWER, Instant.MIN, Instant.MAX, 9))
                .as("for the twin's own parts")
                .containsExactly(reading(HOME));
    }

    @Test
    void fourRolesMayLook() {
        List<Actor.Role> admitted = Arrays.stream(Actor.Role.values())
                .filter(role -> {
                    try {
                        return twin.readModel(actorWithRole(role)).startTime().isPresent();
                    } catch (EngineException.NotPermitted rejected) {
                        return false;
                    }
                })
                .toList();
        assertThat(admitted)
                .containsExactlyInAnyOrder(
                        Actor.Role.CITY_OPERATOR, Actor.Role.ANALYST, Actor.Role.AUDITOR, Actor.Role.ADMINISTRATOR);
    }

    @Test
    void alsoWhatItReportedBeforeItWasFlaggedIsWithheld() {
        assertOnlySchoolVisible();
    }

    @Test
    void describingItAgainWithoutTheFlagUnmasksNothing() {
        twin.describe(List.of(HOME.withProperty(CityVocabulary.PERSONAL, false)));
        assertOnlySchoolVisible();
        for (CityState state : List.of(twin.readModel().now(), twin.readModel().at(Instant.MAX))) {
            assertThat(state.entity(HOME.id()).orElseThrow().isPersonal()).isTrue();
        }
    }

    @Test
    void removingItUnmasksNothingNotEvenAfterARestart() {
        twin.append(new TwinEvent.EntityRemoved(HOME.id()), reading(HOME));
        assertOnlySchoolVisible();
        twin.restart(() -> {});
        assertOnlySchoolVisible();
        twin.describe(List.of(HOME));
        assertOnlySchoolVisible();
    }

    @Test
    void nodeShowsNothingBeforeReadingItsJournal() {
        twin.restart(() -> {
            twin.ledger().setLeader(Optional.empty());
            twin.ledger().truncateTo(1);
        });
        assertThatThrownBy(() -> twin.readModel(OPERATOR)).isInstanceOf(EngineException.NotCurrent.class);
        assertThat(twin.readModel(Actor.TWIN).now().reported(SCHOOL.id())).isEmpty();
    }

    @Test
    void evidenceThatWasFrozenBeforeTheFlagShowsNothingOfIt() {
        List<AlertEvidence.Series> series = Stream.of(HOME, SCHOOL)
                .map(meter ->
                        new AlertEvidence.Series(meter.id(), CityVocabulary.POWER, List.of(reading(meter)), false))
                .toList();
        List<IngestFault> faults = twin.readModel().faults(HOME.id(), Instant.MIN, Instant.MAX, 9);
        AlertEvidence.DecisionRef table = new AlertEvidence.DecisionRef("iot-watch", 1, "", "row", Map.of());
        TwinEvent.DocumentStored frozen =
                new AlertEvidence("rule", "street", NOON, table, series, series, faults, new TreeMap<>()).toEvent();
        twin.append(frozen);

        assertThat(AlertEvidence.find(twin.readModel(OPERATOR), frozen.key()).orElseThrow())
                .asString()
                .contains(SCHOOL.id())
                .doesNotContain(HOME.id());
    }

    @Test
    void historyIsForTheNodesUserAlone() throws IOException {
        assertThat(directory.resolve("history.sqlite")).exists();
        twin.restart(() -> directory.toFile().setReadable(true, false));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
    }
}

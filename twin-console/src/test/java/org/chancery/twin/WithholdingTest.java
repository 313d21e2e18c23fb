package org.chancery.twin;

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
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Household meter readings are hidden from all users, in every query and for every point in time. */
class WithholdingTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final Entity HOME = Entity.of(Terms.METER, "home");
    private static final Entity SCHOOL = Entity.of(Terms.METER, "school");
    private static final Actor OPERATOR = holding(Actor.Role.CITY_OPERATOR);

    @TempDir
    private Path folder;

    private final SetClock clock = new SetClock(NOON);
    private TrialTwin twin;

    /** The home's meter is flagged as personal a minute after its first report. */
    @BeforeEach
    void start() {
        twin = TrialTwin.start(folder, clock);
        for (Entity meter : List.of(SCHOOL, HOME)) {
            twin.append(
                    new Event.Described(meter),
                    reading(meter),
                    new Fault(meter.id(), Fault.Kind.GAP, NOON, 1, Map.of()),
                    new Fault("", Fault.Kind.FORGED, NOON.minusSeconds(1), 1, Map.of("claimed", meter.id())),
                    new Order(meter.id(), "case", meter.id(), Terms.SWITCH, "on", Order.Stage.CONFIRMED, NOON, ""));
        }
        assertThat(twin.mirror(OPERATOR).at(NOON).reported(HOME.id())).isNotEmpty();
        twin.restart(() -> {});
        clock.set(NOON.plusSeconds(60));
        twin.describe(List.of(HOME.having(Terms.PERSONAL, true)));
        clock.set(NOON.plusSeconds(120));
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Actor holding(Actor.Role role) {
        return new Actor("somebody", "city", Set.of(role), Set.of("city"));
    }

    private static Reading reading(Entity meter) {
        return new Reading(meter.id(), Terms.POWER, NOON, 1.5, 1, Quality.TRUSTED);
    }

    private void onlyTheSchoolShows() {
        Mirror mirror = twin.mirror(OPERATOR);
        for (State state : List.of(mirror.now(), mirror.at(NOON), mirror.at(Instant.MAX))) {
            assertThat(state.reported(HOME.id())).isEmpty();
            assertThat(state.desired(HOME.id())).isEmpty();
            assertThat(state.reported(SCHOOL.id())).hasSize(1);
            assertThat(state.desired(SCHOOL.id())).hasSize(1);
        }
        assertThat(mirror.readings(HOME.id(), Terms.POWER, Instant.MIN, Instant.MAX, 9))
                .isEmpty();
        assertThat(mirror.readings(SCHOOL.id(), Terms.POWER, Instant.MIN, Instant.MAX, 9))
                .hasSize(1);
        assertThat(mirror.faults(HOME.id(), Instant.MIN, Instant.MAX, 9)).isEmpty();
        assertThat(mirror.faults("", Instant.MIN, Instant.MAX, 1))
                .map(Fault::device)
                .containsExactly(SCHOOL.id());
        assertThat(mirror.faults("", Instant.MIN, Instant.MAX, 9))
                .hasSize(2)
                .asString()
                .doesNotContain(HOME.id());
        assertThat(mirror.orders("case")).map(Order::device).containsExactly(SCHOOL.id());
        assertThatThrownBy(() -> mirror.proof(HOME.id(), Terms.POWER, NOON))
                .isInstanceOf(EngineException.NotFound.class);
        assertThat(twin.mirror().readings(HOME.id(), Terms.POWER, Instant.MIN, Instant.MAX, 9))
                .as("for the twin's own parts")
                .containsExactly(reading(HOME));
    }

    @Test
    void fourRolesMayLook() {
        List<Actor.Role> admitted = Arrays.stream(Actor.Role.values())
                .filter(role -> {
                    try {
                        return twin.mirror(holding(role)).since().isPresent();
                    } catch (EngineException.NotPermitted refused) {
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
        onlyTheSchoolShows();
    }

    @Test
    void describingItAnewWithoutTheFlagUnmasksNothing() {
        twin.describe(List.of(HOME.having(Terms.PERSONAL, false)));
        onlyTheSchoolShows();
        for (State state : List.of(twin.mirror().now(), twin.mirror().at(Instant.MAX))) {
            assertThat(state.entity(HOME.id()).orElseThrow().isPersonal()).isTrue();
        }
    }

    @Test
    void removingItUnmasksNothingNotEvenAfterARestart() {
        twin.append(new Event.Removed(HOME.id()), reading(HOME));
        onlyTheSchoolShows();
        twin.restart(() -> {});
        onlyTheSchoolShows();
        twin.describe(List.of(HOME));
        onlyTheSchoolShows();
    }

    @Test
    void aNodeThatHasNotYetReadItsJournalShowsNobodyAnything() {
        twin.restart(() -> {
            twin.ledger().lead(Optional.empty());
            twin.ledger().cutTo(1);
        });
        assertThatThrownBy(() -> twin.mirror(OPERATOR)).isInstanceOf(EngineException.NotCurrent.class);
        assertThat(twin.mirror(ControlRoom.TWIN).now().reported(SCHOOL.id())).isEmpty();
    }

    @Test
    void evidenceThatWasFrozenBeforeTheFlagShowsNothingOfIt() {
        List<Evidence.Series> series = Stream.of(HOME, SCHOOL)
                .map(meter -> new Evidence.Series(meter.id(), Terms.POWER, List.of(reading(meter)), false))
                .toList();
        List<Fault> faults = twin.mirror().faults(HOME.id(), Instant.MIN, Instant.MAX, 9);
        Evidence.Table table = new Evidence.Table("iot-watch", 1, "", "row", Map.of());
        Event.Kept frozen = new Evidence("rule", "street", NOON, table, series, series, faults, new TreeMap<>()).kept();
        twin.append(frozen);

        assertThat(Evidence.of(twin.mirror(OPERATOR), frozen.key()).orElseThrow())
                .asString()
                .contains(SCHOOL.id())
                .doesNotContain(HOME.id());
    }

    @Test
    void theHistoryIsForTheNodesUserAlone() throws IOException {
        assertThat(folder.resolve("history.sqlite")).exists();
        twin.restart(() -> folder.toFile().setReadable(true, false));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx------");
    }
}

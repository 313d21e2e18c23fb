package org.chancery.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.EngineException;
import org.chancery.engine.HouseholdKeys;
import org.chancery.ledger.Ledger;
import org.chancery.twin.journal.EventFormat;
import org.chancery.twin.journal.Packer;
import org.chancery.twin.journal.Scribe;
import org.chancery.twin.journal.Sealed;
import org.chancery.twin.work.ReadTheTwin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invariant I6 for households: meter readings are never stored in plaintext and are erased with the tenancy key. */
class ForgettingTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final Entity HOME = Entity.of(Terms.METER, "home").having(Terms.PERSONAL, true);
    private static final Entity NEXT_DOOR = Entity.of(Terms.METER, "next-door").having(Terms.PERSONAL, true);
    private static final Entity SCHOOL = Entity.of(Terms.METER, "school");
    private static final Reading AT_HOME = reading(HOME, 1, 18_345.671, Quality.STUCK);
    private static final Reading AT_NEXT_DOOR = reading(NEXT_DOOR, 1, 27_182.818, Quality.TRUSTED);
    private static final Reading AT_SCHOOL = reading(SCHOOL, 1, 31_415.926, Quality.TRUSTED);

    @TempDir
    private Path folder;

    private final SetClock clock = new SetClock(NOON);
    private TrialTwin twin;

    /** The home's meter is described in the same entry as its first reading. */
    @BeforeEach
    void start() {
        twin = TrialTwin.start(folder.resolve("leader"), clock);
        twin.describe(List.of(NEXT_DOOR, SCHOOL));
        twin.append(AT_HOME, new Event.Described(HOME), AT_NEXT_DOOR, AT_SCHOOL);
        clock.set(NOON.plusSeconds(3_600));
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Reading reading(Entity meter, int sequence, double kwh, Quality quality) {
        return new Reading(meter.id(), Terms.ENERGY, NOON.plusSeconds(sequence), kwh, sequence, quality);
    }

    /** Collects the meter's readings through every internal query method. */
    private static List<Reading> all(Mirror mirror, Entity meter) {
        List<Reading> all = new ArrayList<>(mirror.readings(meter.id(), Terms.ENERGY, Instant.MIN, Instant.MAX, 9));
        all.addAll(mirror.now().reported(meter.id()).values());
        all.addAll(mirror.at(NOON).reported(meter.id()).values());
        return all;
    }

    private static String bytes(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String packed(Reading reading) {
        return bytes(new Packer().value(reading.value()).packed());
    }

    private static String inflated(byte[] deflated) throws IOException {
        return bytes(new InflaterInputStream(new ByteArrayInputStream(deflated)).readAllBytes());
    }

    @Test
    void whoeverHasTheGroupsKeyAndANodesFilesFindsTheSchoolsCountAndNoHouseholds() throws IOException, SQLException {
        twin.restart(() -> {});
        Path file = twin.config().folder().resolve("history.sqlite");
        String snapshot;
        try (Connection history = DriverManager.getConnection("jdbc:sqlite:" + file);
                ResultSet last =
                        history.createStatement().executeQuery("select events from snapshots order by number desc")) {
            snapshot = inflated(last.getBytes(1));
        }
        String entry = inflated(twin.ledger().leaves().getLast().privatePart());

        for (String found : List.of(entry, snapshot, bytes(Files.readAllBytes(file)))) {
            assertThat(found)
                    .contains(packed(AT_SCHOOL))
                    .doesNotContain(packed(AT_HOME), packed(AT_NEXT_DOOR), Quality.STUCK.name());
        }
    }

    @Test
    void anErasureHoldsAtOnceOnEveryNodeAtEveryMomentAndOnOneThatIsMadeAnew() {
        try (TrialTwin second = twin.standby(folder.resolve("second"))) {
            for (Mirror mirror : List.of(twin.mirror(), second.mirror())) {
                assertThat(all(mirror, HOME)).containsExactly(AT_HOME, AT_HOME, AT_HOME);
            }

            twin.ledger().keys().erase(HOME.id(), 1);

            try (TrialTwin anew = twin.standby(folder.resolve("anew"))) {
                for (Mirror mirror : List.of(twin.mirror(), second.mirror(), anew.mirror())) {
                    assertThat(all(mirror, HOME))
                            .as("its number stays, so that the message cannot be replayed")
                            .extracting(Reading::number, Reading::quality, Reading::sequence)
                            .containsOnly(tuple(Optional.empty(), Quality.SEALED, 1L));
                    assertThatThrownBy(() -> mirror.proof(HOME.id(), Terms.ENERGY, AT_HOME.at()))
                            .isInstanceOf(EngineException.NotFound.class);
                    assertThat(all(mirror, NEXT_DOOR)).containsOnly(AT_NEXT_DOOR);
                    assertThat(all(mirror, SCHOOL)).containsOnly(AT_SCHOOL);
                }
            }
        }
    }

    @Test
    void eachHouseholdOfAMeterIsErasedAlone() {
        twin.ledger().keys().move(HOME.id());
        twin.append(reading(HOME, 2, 2, Quality.TRUSTED));
        twin.ledger().keys().move(HOME.id());
        twin.append(reading(HOME, 3, 3, Quality.TRUSTED));

        twin.ledger().keys().erase(HOME.id(), 2);

        assertThat(twin.mirror().readings(HOME.id(), Terms.ENERGY, Instant.MIN, Instant.MAX, 9))
                .map(Reading::number)
                .containsExactly(AT_HOME.number(), Optional.empty(), Optional.of(3.0));
    }

    @Test
    void aStepThatReadsTheTwinHandsOverPersonalFields_andAfterAnErasureEmptyOnes() {
        Job job = reads(NEXT_DOOR, "energy energyQuality personal");
        ReadTheTwin step = new ReadTheTwin(twin::current);
        assertThat(step.work(job))
                .containsOnly(
                        entry("energy", new Dispatch.Personal("27182.818")),
                        entry("energyQuality", new Dispatch.Personal("TRUSTED")),
                        entry("personal", true));

        twin.ledger().keys().erase(NEXT_DOOR.id(), 1);

        assertThat(step.work(job))
                .containsEntry("energy", new Dispatch.Personal(""))
                .containsEntry("energyQuality", new Dispatch.Personal(""));
    }

    @Test
    void aStepIsToldThatTheLatestCountWasRejected_untilThatIsErased() {
        twin.append(
                new Reading(NEXT_DOOR.id(), Terms.ENERGY, NOON.plusSeconds(9_999), 1.0, 0, Quality.CLOCK_SHIFTED),
                reading(NEXT_DOOR, 2, 1, Quality.IMPOSSIBLE));
        ReadTheTwin step = new ReadTheTwin(twin::current);
        Job job = reads(NEXT_DOOR, "energyQuality");
        assertThat(step.work(job)).containsEntry("energyQuality", new Dispatch.Personal("IMPOSSIBLE"));

        twin.ledger().keys().erase(NEXT_DOOR.id(), 1);

        assertThat(step.work(job)).containsEntry("energyQuality", new Dispatch.Personal(""));
    }

    @Test
    void aStepWaitsForANodeThatHasNotReadItsJournal_whichMayMarkAnyDevice() {
        twin.restart(() -> {
            twin.loseQuorum();
            twin.ledger().cutTo(1);
        });
        assertThatThrownBy(() -> new ReadTheTwin(twin::current).work(reads(SCHOOL, "energy")))
                .isInstanceOf(EngineException.NotCurrent.class);
    }

    private static Job reads(Entity meter, String results) {
        Map<String, String> asked = Map.of("workerInputs", "subject", "workerResults", results);
        return new Job("job", Dispatch.READ, "case", "step", Map.of("subject", meter.id()), asked);
    }

    @Test
    void followersLearnThatItReportedAndNotWhat() throws Exception {
        List<Event> heard = new ArrayList<>();
        try (AutoCloseable following = twin.journal().follow(heard::addAll)) {
            twin.append(reading(HOME, 2, 20_000, Quality.STUCK));
        }
        assertThat(heard).singleElement().asString().contains(HOME.id()).doesNotContain("20000", "STUCK");
    }

    @Test
    void aReadingThatIsAppendedAgainCountsOnce_andOneThatWasRejectedIsHistoryOnly() {
        Reading backwards = reading(HOME, 2, 1, Quality.IMPOSSIBLE);
        twin.append(AT_HOME, backwards);
        assertThat(all(twin.mirror(), HOME)).containsExactly(AT_HOME, backwards, AT_HOME, AT_HOME);
    }

    @Test
    void aReadingThatWasLeftOpenForWantOfTheMarkIsNotWritten() {
        Ledger ledger = twin.ledger()
                .of(twin.config().folder().toString())
                .ledger(Journal.LEDGER)
                .orElseThrow();
        Scribe.Lead lead = new Scribe.Lead(ledger, ledger.writableTerm().orElseThrow());
        try (Scribe scribe = new Scribe(() -> Optional.of(lead), HOME.id()::equals, clock, Duration.ZERO)) {
            assertThatThrownBy(() -> scribe.commit(List.of(AT_HOME))).isInstanceOf(EngineException.NoQuorum.class);
        }
        assertThat(twin.ledger().leaves()).hasSize(2);
    }

    @Test
    void neitherANumberNorAQualityShowsInTheLength() {
        HouseholdKeys.Key key = new HouseholdKeys.Key(1, new byte[32]);
        assertThat(Stream.of(
                                reading(HOME, 1, 0, Quality.TRUSTED),
                                reading(HOME, 1, -Math.PI, Quality.NEIGHBOURS_DISAGREE),
                                AT_HOME)
                        .map(reading -> EventFormat.write(Sealed.seal(reading, key)).length)
                        .distinct())
                .hasSize(1);
    }

    @Test
    void aReadingOfAnyQualityIsSealedAndOpens() {
        HouseholdKeys.Key key = new HouseholdKeys.Key(1, new byte[32]);
        for (Quality quality : EnumSet.complementOf(EnumSet.of(Quality.SEALED))) {
            Reading reading = reading(HOME, 1, 2, quality);
            Reading sealed = Sealed.seal(reading, key);
            assertThat(((Sealed) sealed.value()).open(sealed, key.secret()))
                    .map(Sealed.Opened::reading)
                    .contains(reading);
        }
    }

    @Test
    void aValueOpensForItsOwnReadingAndLeafAlone() {
        HouseholdKeys.Key key = new HouseholdKeys.Key(1, new byte[32]);
        Reading sealed = Sealed.seal(AT_HOME, key);
        Reading later = Sealed.seal(reading(HOME, 2, 2, Quality.TRUSTED), key);
        Sealed value = (Sealed) sealed.value();
        Sealed underAnotherLeaf = new Sealed(1, ((Sealed) later.value()).leaf(), value.ciphertext());

        assertThat(value.open(sealed, key.secret())).map(Sealed.Opened::reading).contains(AT_HOME);
        assertThat(value.open(later, key.secret())).isEmpty();
        assertThat(underAnotherLeaf.open(sealed, key.secret())).isEmpty();
        assertThat(new Sealed(1, value.leaf(), new byte[3]).open(sealed, key.secret()))
                .isEmpty();
    }

    @Test
    void onlyEntriesWithSomethingSealedOrLateAreBeyondOlderNodes() {
        twin.append(reading(SCHOOL, 2, 2, Quality.LATE));
        twin.append(reading(SCHOOL, 3, 3, Quality.CLOCK_SHIFTED));
        assertThat(twin.ledger().leaves())
                .map(leaf -> bytes(leaf.publicPart()).replaceFirst(".*\"twin\":", ""))
                .containsExactly("1}", "2}", "2}", "1}");
    }
}

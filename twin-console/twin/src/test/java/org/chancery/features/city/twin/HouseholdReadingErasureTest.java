package org.chancery.features.city.twin;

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
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.api.HouseholdKeyProvider;
import org.chancery.features.city.twin.journal.BinaryEncoder;
import org.chancery.features.city.twin.journal.EncryptedReadingValue;
import org.chancery.features.city.twin.journal.JournalBatchWriter;
import org.chancery.features.city.twin.journal.TwinEventCodec;
import org.chancery.features.city.twin.workers.TwinReadHandler;
import org.chancery.ledger.Ledger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invariant I6 for households: meter readings are never stored in plaintext and are erased with the tenancy key. */
class HouseholdReadingErasureTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final CityEntity HOME =
            CityEntity.of(CityVocabulary.METER, "home").withProperty(CityVocabulary.PERSONAL, true);
    private static final CityEntity NEXT_DOOR =
            CityEntity.of(CityVocabulary.METER, "next-door").withProperty(CityVocabulary.PERSONAL, true);
    private static final CityEntity SCHOOL = CityEntity.of(CityVocabulary.METER, "school");
    private static final SensorReading AT_HOME = reading(HOME, 1, 18_345.671, ReadingQuality.STUCK);
    private static final SensorReading AT_NEXT_DOOR = reading(NEXT_DOOR, 1, 27_182.818, ReadingQuality.TRUSTED);
    private static final SensorReading AT_SCHOOL = reading(SCHOOL, 1, 31_415.926, ReadingQuality.TRUSTED);

    @TempDir
    private Path directory;

    private final ManuallySetClock clock = new ManuallySetClock(NOON);
    private TwinFixture twin;

    /** The home's meter is described in the same entry as its first reading. */
    @BeforeEach
    void start() {
        twin = TwinFixture.start(directory.resolve("leader"), clock);
        twin.describe(List.of(NEXT_DOOR, SCHOOL));
        twin.append(AT_HOME, new TwinEvent.EntityUpserted(HOME), AT_NEXT_DOOR, AT_SCHOOL);
        clock.set(NOON.plusSeconds(3_600));
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static SensorReading reading(CityEntity meter, int sequence, double kwh, ReadingQuality quality) {
        return new SensorReading(meter.id(), CityVocabulary.ENERGY, NOON.plusSeconds(sequence), kwh, sequence, quality);
    }

    /** Collects the meter's readings through every internal query method. */
    private static List<SensorReading> allReadings(TwinReadModel readModel, CityEntity meter) {
        List<SensorReading> all =
                new ArrayList<>(readModel.readings(meter.id(), CityVocabulary.ENERGY, Instant.MIN, Instant.MAX, 9));
        all.addAll(readModel.now().reported(meter.id()).values());
        all.addAll(readModel.at(NOON).reported(meter.id()).values());
        return all;
    }

    private static String bytes(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static String encodeValue(SensorReading reading) {
        return bytes(new BinaryEncoder().writeValue(reading.value()).toBytes());
    }

    private static String inflate(byte[] deflated) throws IOException {
        return bytes(new InflaterInputStream(new ByteArrayInputStream(deflated)).readAllBytes());
    }

    @Test
    void groupKeyRevealsSchoolReadingsButNoHouseholdReadings() throws IOException, SQLException {
        twin.restart(() -> {});
        Path file = twin.config().directory().resolve("history.sqlite");
        String snapshot;
        try (Connection history = DriverManager.getConnection("jdbc:sqlite:" + file);
                ResultSet last =
                        history.createStatement().executeQuery("select events from snapshots order by number desc")) {
            snapshot = inflate(last.getBytes(1));
        }
        String entry = inflate(twin.ledger().leaves().getLast().privatePart());

        for (String found : List.of(entry, snapshot, bytes(Files.readAllBytes(file)))) {
            assertThat(found)
                    .contains(encodeValue(AT_SCHOOL))
                    .doesNotContain(encodeValue(AT_HOME), encodeValue(AT_NEXT_DOOR), ReadingQuality.STUCK.name());
        }
    }

    @Test
    void erasureAppliesOnEveryNodeAtEveryTimeAndAfterRebuild() {
        try (TwinFixture second = twin.standby(directory.resolve("second"))) {
            for (TwinReadModel readModel : List.of(twin.readModel(), second.readModel())) {
                assertThat(allReadings(readModel, HOME)).containsExactly(AT_HOME, AT_HOME, AT_HOME);
            }

            twin.ledger().keys().erase(HOME.id(), 1);

            try (TwinFixture rebuilt = twin.standby(directory.resolve("anew"))) {
                for (TwinReadModel readModel : List.of(twin.readModel(), second.readModel(), rebuilt.readModel())) {
                    assertThat(allReadings(readModel, HOME))
                            .as("its number stays, so that the message cannot be replayed")
                            .extracting(SensorReading::number, SensorReading::quality, SensorReading::sequence)
                            .containsOnly(tuple(Optional.empty(), ReadingQuality.SEALED, 1L));
                    assertThatThrownBy(() -> readModel.proof(HOME.id(), CityVocabulary.ENERGY, AT_HOME.at()))
                            .isInstanceOf(EngineException.NotFound.class);
                    assertThat(allReadings(readModel, NEXT_DOOR)).containsOnly(AT_NEXT_DOOR);
                    assertThat(allReadings(readModel, SCHOOL)).containsOnly(AT_SCHOOL);
                }
            }
        }
    }

    @Test
    void eachHouseholdOfAMeterIsErasedAlone() {
        twin.ledger().keys().startNextTenancy(HOME.id());
        twin.append(reading(HOME, 2, 2, ReadingQuality.TRUSTED));
        twin.ledger().keys().startNextTenancy(HOME.id());
        twin.append(reading(HOME, 3, 3, ReadingQuality.TRUSTED));

        twin.ledger().keys().erase(HOME.id(), 2);

        assertThat(twin.readModel().readings(HOME.id(), CityVocabulary.ENERGY, Instant.MIN, Instant.MAX, 9))
                .map(SensorReading::number)
                .containsExactly(AT_HOME.number(), Optional.empty(), Optional.of(3.0));
    }

    @Test
    void stepThatReadsTheTwinHandsOverPersonalFieldsAndAfterAnErasureEmptyOnes() {
        Job job = readJob(NEXT_DOOR, "energy energyQuality personal");
        TwinReadHandler step = new TwinReadHandler(twin::current);
        assertThat(step.handle(job))
                .containsOnly(
                        entry("energy", new CityCaseService.PersonalValue("27182.818")),
                        entry("energyQuality", new CityCaseService.PersonalValue("TRUSTED")),
                        entry("personal", true));

        twin.ledger().keys().erase(NEXT_DOOR.id(), 1);

        assertThat(step.handle(job))
                .containsEntry("energy", new CityCaseService.PersonalValue(""))
                .containsEntry("energyQuality", new CityCaseService.PersonalValue(""));
    }

    @Test
    void stepSeesThatTheLatestCountWasRejectedUntilErasure() {
        twin.append(
                new SensorReading(
                        NEXT_DOOR.id(),
                        CityVocabulary.ENERGY,
                        NOON.plusSeconds(9_999),
                        1.0,
                        0,
                        ReadingQuality.CLOCK_SHIFTED),
                reading(NEXT_DOOR, 2, 1, ReadingQuality.IMPOSSIBLE));
        TwinReadHandler step = new TwinReadHandler(twin::current);
        Job job = readJob(NEXT_DOOR, "energyQuality");
        assertThat(step.handle(job)).containsEntry("energyQuality", new CityCaseService.PersonalValue("IMPOSSIBLE"));

        twin.ledger().keys().erase(NEXT_DOOR.id(), 1);

        assertThat(step.handle(job)).containsEntry("energyQuality", new CityCaseService.PersonalValue(""));
    }

    @Test
    void stepWaitsForANodeThatHasNotReadItsJournalWhichMayMarkAnyDevice() {
        twin.restart(() -> {
            twin.loseQuorum();
            twin.ledger().truncateTo(1);
        });
        assertThatThrownBy(() -> new TwinReadHandler(twin::current).handle(readJob(SCHOOL, "energy")))
                .isInstanceOf(EngineException.NotCurrent.class);
    }

    private static Job readJob(CityEntity meter, String results) {
        Map<String, String> properties = Map.of("workerInputs", "subject", "workerResults", results);
        return new Job("job", TwinTopics.READ, "case", "step", Map.of("subject", meter.id()), properties);
    }

    @Test
    void followersLearnThatItReportedAndNotWhat() throws Exception {
        List<TwinEvent> received = new ArrayList<>();
        try (AutoCloseable subscription = twin.journal().subscribe(received::addAll)) {
            twin.append(reading(HOME, 2, 20_000, ReadingQuality.STUCK));
        }
        assertThat(received).singleElement().asString().contains(HOME.id()).doesNotContain("20000", "STUCK");
    }

    @Test
    void readingThatIsAppendedAgainCountsOnceAndOneThatWasRejectedIsHistoryOnly() {
        SensorReading backwards = reading(HOME, 2, 1, ReadingQuality.IMPOSSIBLE);
        twin.append(AT_HOME, backwards);
        assertThat(allReadings(twin.readModel(), HOME)).containsExactly(AT_HOME, backwards, AT_HOME, AT_HOME);
    }

    @Test
    void unencryptedPersonalReadingIsNotWritten() {
        Ledger ledger = twin.ledger()
                .of(twin.config().directory().toString())
                .ledger(TwinJournal.LEDGER)
                .orElseThrow();
        JournalBatchWriter.Leadership lead =
                new JournalBatchWriter.Leadership(ledger, ledger.writableTerm().orElseThrow());
        try (JournalBatchWriter writer =
                new JournalBatchWriter(() -> Optional.of(lead), HOME.id()::equals, clock, Duration.ZERO)) {
            assertThatThrownBy(() -> writer.commit(List.of(AT_HOME))).isInstanceOf(EngineException.NoQuorum.class);
        }
        assertThat(twin.ledger().leaves()).hasSize(2);
    }

    @Test
    void neitherANumberNorAQualityShowsInTheLength() {
        HouseholdKeyProvider.Key key = new HouseholdKeyProvider.Key(1, new byte[32]);
        assertThat(Stream.of(
                                reading(HOME, 1, 0, ReadingQuality.TRUSTED),
                                reading(HOME, 1, -Math.PI, ReadingQuality.NEIGHBOURS_DISAGREE),
                                AT_HOME)
                        .map(reading -> TwinEventCodec.encode(EncryptedReadingValue.encrypt(reading, key)).length)
                        .distinct())
                .hasSize(1);
    }

    @Test
    void readingOfAnyQualityIsEncryptedAndDecrypted() {
        HouseholdKeyProvider.Key key = new HouseholdKeyProvider.Key(1, new byte[32]);
        for (ReadingQuality quality : EnumSet.complementOf(EnumSet.of(ReadingQuality.SEALED))) {
            SensorReading reading = reading(HOME, 1, 2, quality);
            SensorReading encrypted = EncryptedReadingValue.encrypt(reading, key);
            assertThat(((EncryptedReadingValue) encrypted.value()).decrypt(encrypted, key.secret()))
                    .map(EncryptedReadingValue.Decrypted::reading)
                    .contains(reading);
        }
    }

    @Test
    void valueOpensForItsOwnReadingAndLeafAlone() {
        HouseholdKeyProvider.Key key = new HouseholdKeyProvider.Key(1, new byte[32]);
        SensorReading encrypted = EncryptedReadingValue.encrypt(AT_HOME, key);
        SensorReading later = EncryptedReadingValue.encrypt(reading(HOME, 2, 2, ReadingQuality.TRUSTED), key);
        EncryptedReadingValue value = (EncryptedReadingValue) encrypted.value();
        EncryptedReadingValue underAnotherLeaf =
                new EncryptedReadingValue(1, ((EncryptedReadingValue) later.value()).leaf(), value.ciphertext());

        assertThat(value.decrypt(encrypted, key.secret()))
                .map(EncryptedReadingValue.Decrypted::reading)
                .contains(AT_HOME);
        assertThat(value.decrypt(later, key.secret())).isEmpty();
        assertThat(underAnotherLeaf.decrypt(encrypted, key.secret())).isEmpty();
        assertThat(new EncryptedReadingValue(1, value.leaf(), new byte[3]).decrypt(encrypted, key.secret()))
                .isEmpty();
    }

    @Test
    void allReadingsUseOneFormat() {
        twin.append(reading(SCHOOL, 2, 2, ReadingQuality.LATE));
        twin.append(reading(SCHOOL, 3, 3, ReadingQuality.CLOCK_SHIFTED));
        assertThat(twin.ledger().leaves())
                .map(leaf -> bytes(leaf.publicPart()).replaceFirst(".*\"twin\":", ""))
                .containsExactly("1}", "1}", "1}", "1}");
    }
}

package org.chancery.features.city.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.EngineException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

/** Tests the effect of each event type on the read model. */
class TwinReadModelTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final CityEntity LAMP = CityEntity.of(CityVocabulary.LAMP, "l-1");

    @TempDir
    private Path directory;

    private final ManuallySetClock clock = new ManuallySetClock(NOON);
    private TwinFixture twin;

    @BeforeEach
    void start() {
        twin = TwinFixture.start(directory, clock);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static SensorReading power(int second, Object value, ReadingQuality quality) {
        return new SensorReading(LAMP.id(), CityVocabulary.POWER, NOON.plusSeconds(second), value, second, quality);
    }

    private static DeviceCommand command(String id, String value, DeviceCommand.Stage stage) {
        return new DeviceCommand(
                id, "case-" + id, LAMP.id(), CityVocabulary.SWITCH, value, stage, NOON.plusNanos(1), "");
    }

    private List<SensorReading> history() {
        return twin.readModel().readings(LAMP.id(), CityVocabulary.POWER, Instant.MIN, Instant.MAX, 100);
    }

    private void assertBeforeAndAfterRestart(Runnable check) {
        check.run();
        twin.restart(() -> {});
        check.run();
    }

    @Test
    void emptyJournalIsAnEmptyCity() {
        assertThat(twin.readModel().startTime()).isEmpty();
        assertThat(twin.readModel().at(NOON).entities()).isEmpty();
        assertThat(history()).isEmpty();
        assertThatThrownBy(() -> twin.readModel().proof(LAMP.id(), CityVocabulary.POWER, NOON))
                .isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void entityRoundTripsDescribed() throws ParseException {
        List<Object> json = Arrays.asList(
                null, true, 3, 3L, 3.0, new BigDecimal("1.10"), BigInteger.TEN.pow(30), Map.of("a\0b", List.of("😀")));
        CityEntity entity = LAMP.withName("路灯", "lamp")
                .with("anything", new EntityAttribute.Property(json, Map.of("unitCode", "KWT")))
                .withRelationship(CityVocabulary.NEIGHBOURS, List.of("urn:b", "urn:a"))
                .withLocation(new WKTReader().read("POLYGON ((87.6 43.8, 87.7 43.8, 87.7 43.9, 87.6 43.8))"));
        twin.describe(List.of(entity));
        assertBeforeAndAfterRestart(() -> assertThat(twin.readModel().now().entities())
                .containsExactly(entity)
                .first()
                .satisfies(read -> assertThat(read.attributes().keySet())
                        .containsExactlyElementsOf(entity.attributes().keySet())));
    }

    @Test
    void valueComesBackToTheLastBit() {
        List<Object> values = List.of(
                0.0, -0.0, 0.1 + 0.2, -42.7, 87.617733, 1e-9, 1e300, Double.MIN_VALUE, 0x1p63, "", "峰\n\0", "1.5");
        List<SensorReading> readings = IntStream.range(0, values.size())
                .mapToObj(second -> power(second, values.get(second), ReadingQuality.TRUSTED))
                .toList();
        twin.journal().append(readings);
        assertBeforeAndAfterRestart(() -> assertThat(history()).isEqualTo(readings));
    }

    @Test
    void lateOrARejectedReadingIsHistoryAndNotThePresent() {
        SensorReading late = power(1, 0.1, ReadingQuality.TRUSTED);
        SensorReading suspect = power(2, 0.2, ReadingQuality.STUCK);
        SensorReading rejected = power(3, 9e9, ReadingQuality.IMPOSSIBLE);
        twin.append(suspect);
        twin.append(suspect, rejected, late);
        assertBeforeAndAfterRestart(() -> {
            assertThat(twin.readModel().now().reported(LAMP.id())).isEqualTo(Map.of(CityVocabulary.POWER, suspect));
            assertThat(history()).containsExactly(late, suspect, rejected);
        });
    }

    @Test
    void pastIsWhatWasKnownThenNotWhatWasMeasuredThen() {
        SensorReading late = power(0, 0.1, ReadingQuality.TRUSTED);
        twin.describe(List.of(LAMP));
        clock.set(NOON.plusSeconds(60));
        twin.append(late);
        assertThat(twin.readModel().startTime()).contains(NOON);
        assertThat(twin.readModel().at(NOON.minusMillis(1)).entities()).isEmpty();
        assertThat(twin.readModel().at(NOON.plusMillis(59_999)).reported(LAMP.id()))
                .isEmpty();
        assertThat(twin.readModel().at(NOON.plusSeconds(60)).reported(LAMP.id()))
                .containsValue(late);
    }

    @Test
    void leaderWhoseClockIsBehindDoesNotChangeThePast() {
        twin.describe(List.of(LAMP));
        clock.set(NOON.minusSeconds(30));
        twin.append(new TwinEvent.EntityRemoved(LAMP.id()));
        assertThat(twin.readModel().startTime()).contains(NOON);
        assertThat(twin.readModel().at(NOON).entities()).isEmpty();
    }

    @Test
    void olderOrderThatEndsLateDoesNotReplaceANewerOne() {
        twin.append(command("1", "on", DeviceCommand.Stage.SENT), command("2", "off", DeviceCommand.Stage.SENT));
        twin.restart(() -> {});
        twin.append(
                command("2", "off", DeviceCommand.Stage.CONFIRMED),
                command("1", "on", DeviceCommand.Stage.NOT_APPLIED));
        assertBeforeAndAfterRestart(() -> {
            assertThat(twin.readModel().now().desired(LAMP.id()))
                    .isEqualTo(Map.of(CityVocabulary.SWITCH, command("2", "off", DeviceCommand.Stage.CONFIRMED)));
            assertThat(twin.readModel().commands("case-1"))
                    .containsExactly(
                            command("1", "on", DeviceCommand.Stage.SENT),
                            command("1", "on", DeviceCommand.Stage.NOT_APPLIED));
        });
    }

    @Test
    void updatedEntityKeepsItsReadingsAndRemovedEntityItsHistory() {
        CityState now = twin.readModel().now();
        SensorReading reading = power(0, 0.1, ReadingQuality.TRUSTED);
        twin.append(new TwinEvent.EntityUpserted(LAMP), reading, command("1", "on", DeviceCommand.Stage.SENT));
        CityEntity sign = new CityEntity(LAMP.id(), CityVocabulary.SIGN, Map.of());
        twin.describe(List.of(sign));
        assertThat(now.ofType(CityVocabulary.LAMP)).isEmpty();
        assertThat(now.ofType(CityVocabulary.SIGN)).containsExactly(sign);
        assertThat(now.reported(LAMP.id())).containsValue(reading);

        clock.set(NOON.plusSeconds(1));
        twin.append(new TwinEvent.EntityRemoved(LAMP.id()));
        assertThat(now.ofType(CityVocabulary.SIGN)).isEmpty();
        assertThat(now.reported(LAMP.id())).isEmpty();
        assertThat(now.desired(LAMP.id())).isEmpty();
        assertThat(twin.readModel().at(NOON).reported(LAMP.id())).containsValue(reading);
        assertThat(history()).containsExactly(reading);
    }

    static List<TwinEvent> stateChanges() {
        return List.of(
                new TwinEvent.EntityUpserted(CityEntity.of(CityVocabulary.LAMP, "l-2")),
                new TwinEvent.EntityUpserted(new CityEntity(LAMP.id(), CityVocabulary.SIGN, Map.of())),
                new TwinEvent.EntityRemoved(LAMP.id()),
                power(1, 0.2, ReadingQuality.TRUSTED),
                command("1", "on", DeviceCommand.Stage.CONFIRMED));
    }

    /**
     * A restart ends the chapter. The next chapter may reuse a snapshot only if its events left that state unchanged.
     */
    @ParameterizedTest
    @MethodSource("stateChanges")
    void onlyChangeInAChapterSurvivesARestart(TwinEvent change) {
        twin.append(
                new TwinEvent.EntityUpserted(LAMP),
                power(0, 0.1, ReadingQuality.TRUSTED),
                command("1", "on", DeviceCommand.Stage.SENT));
        twin.restart(() -> {});
        List<Object> before = currentState();

        twin.append(change);
        List<Object> after = currentState();
        assertThat(after).isNotEqualTo(before);

        twin.restart(() -> {});
        assertThat(currentState()).isEqualTo(after);
    }

    private List<Object> currentState() {
        CityState now = twin.readModel().now();
        return List.of(List.copyOf(now.entities()), now.reported(LAMP.id()), now.desired(LAMP.id()));
    }

    @Test
    void faultsAreReportedNewestFirstOfOneDeviceOrOfAll() {
        IngestFault gap = new IngestFault(LAMP.id(), IngestFault.Kind.GAP, NOON, 2, Map.of("from", "3"));
        IngestFault overload = new IngestFault("", IngestFault.Kind.OVERLOAD, NOON.plusSeconds(1), 500, Map.of());
        twin.append(overload, gap);
        assertBeforeAndAfterRestart(() -> {
            TwinReadModel readModel = twin.readModel();
            assertThat(readModel.faults("", Instant.MIN, Instant.MAX, 9)).containsExactly(overload, gap);
            assertThat(readModel.faults("", Instant.MIN, Instant.MAX, 1)).containsExactly(overload);
            assertThat(readModel.faults("", NOON, NOON.plusSeconds(1), 9)).containsExactly(gap);
            assertThat(readModel.faults(LAMP.id(), Instant.MIN, Instant.MAX, 9)).containsExactly(gap);
        });
    }

    @Test
    void shelfHoldsTheLastTextOfEachKey() {
        twin.append(
                new TwinEvent.DocumentStored("shelf", "a", Optional.of("first")),
                new TwinEvent.DocumentStored("shelf", "b", Optional.of("gone")),
                new TwinEvent.DocumentStored("other", "c", Optional.of("")),
                new TwinEvent.DocumentStored("shelf", "a", Optional.of("second")),
                new TwinEvent.DocumentStored("shelf", "b", Optional.empty()));
        assertBeforeAndAfterRestart(() -> {
            assertThat(twin.readModel().documents("shelf")).isEqualTo(Map.of("a", "second"));
            assertThat(twin.readModel().document("other", "c")).contains("");
            assertThat(twin.readModel().document("shelf", "b")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200_000})
    void historyExpiresAndThePresentStays(int segmentEvents, @TempDir Path other) {
        twin.close();
        twin = TwinFixture.start(other, clock, segmentEvents);
        twin.describe(List.of(LAMP));
        List<SensorReading> readings = new ArrayList<>();
        for (int day : new int[] {0, 100, 200, 500, 501}) {
            clock.set(NOON.plus(Duration.ofDays(day)));
            readings.add(power(day * 86_400, 0.1 + day, ReadingQuality.TRUSTED));
            twin.append(readings.getLast());
        }

        assertBeforeAndAfterRestart(() -> {
            assertThat(history()).isEqualTo(readings.subList(2, 5));
            assertThat(twin.readModel().startTime()).contains(readings.get(2).at());
            assertThat(twin.readModel().at(readings.get(1).at()).entities()).isEmpty();
            assertThat(twin.readModel().at(readings.get(2).at()).reported(LAMP.id()))
                    .containsValue(readings.get(2));
            assertThat(twin.readModel().now().entities()).containsExactly(LAMP);
        });
    }
}

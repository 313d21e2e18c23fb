package org.chancery.features.city.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the state of a random city every minute for two hours. After any node failure, the state at fifty random
 * minutes and the history must match the recording.
 */
class TimeTravelPropertyTest {

    private static final Instant START = Instant.parse("2027-03-01T12:00:00Z");
    private static final int MINUTES = 120;
    private static final int CHAPTER = 1_500;
    private static final List<String> ATTRIBUTES = List.of(CityVocabulary.POWER, CityVocabulary.ENERGY);
    private static final List<String> IDS = IntStream.range(0, 12)
            .mapToObj(i -> CityVocabulary.id(CityVocabulary.METER, "m" + i))
            .toList();

    @TempDir
    private Path directory;

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);
    private final ManuallySetClock clock = new ManuallySetClock(START);
    private final List<StateSnapshot> recorded = new ArrayList<>();
    private final List<SensorReading> readings = new ArrayList<>();
    private final List<DeviceCommand> unfinished = new ArrayList<>();
    private TwinFixture twin;

    private record StateSnapshot(
            List<CityEntity> entities, List<CityEntity> lamps, Map<String, List<?>> reportedAndDesired) {

        static StateSnapshot of(CityState state) {
            Map<String, List<?>> all = new TreeMap<>();
            IDS.forEach(id -> all.put(id, List.of(Map.copyOf(state.reported(id)), Map.copyOf(state.desired(id)))));
            return new StateSnapshot(
                    List.copyOf(state.entities()), List.copyOf(state.ofType(CityVocabulary.LAMP)), all);
        }
    }

    @BeforeEach
    void recordRandomHistory() {
        twin = TwinFixture.start(directory.resolve("leader"), clock, CHAPTER);
        for (int minute = 0; minute < MINUTES; minute++) {
            for (int second = 1 + random.nextInt(70); second <= 60; second += random.nextInt(50)) {
                clock.set(minute(minute - 1).plusSeconds(second));
                twin.journal()
                        .append(Stream.generate(this::randomEvent)
                                .limit(1 + random.nextInt(20))
                                .toList());
            }
            recorded.add(StateSnapshot.of(twin.readModel().now()));
        }
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Instant minute(int minute) {
        return START.plus(Duration.ofMinutes(minute + 1));
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private TwinEvent randomEvent() {
        String id = anyOf(IDS);
        return switch (random.nextInt(40)) {
            case 0, 1 ->
                new TwinEvent.EntityUpserted(
                        new CityEntity(id, anyOf(List.of(CityVocabulary.LAMP, CityVocabulary.METER)), Map.of())
                                .withProperty(CityVocabulary.PERIOD, random.nextInt(60))
                                .withProperty(CityVocabulary.PERSONAL, random.nextInt(20) == 0));
            case 2 -> new TwinEvent.EntityRemoved(id);
            case 3, 4, 5, 6 -> randomCommand(id);
            default -> randomReading(id);
        };
    }

    private DeviceCommand randomCommand(String device) {
        DeviceCommand command = unfinished.isEmpty() || random.nextInt(3) == 0
                ? new DeviceCommand(
                        "o" + random.nextLong(),
                        "c",
                        device,
                        CityVocabulary.SWITCH,
                        "on",
                        DeviceCommand.Stage.SENT,
                        START,
                        "")
                : unfinished
                        .remove(random.nextInt(unfinished.size()))
                        .withStage(DeviceCommand.Stage.values()[1 + random.nextInt(4)], clock.instant(), "");
        if (!command.stage().isFinal()) {
            unfinished.add(command);
        }
        return command;
    }

    /** Readings are up to ten minutes late; one in fifty has a timestamp that is days off. */
    private SensorReading randomReading(String device) {
        long off = random.nextInt(50) == 0 ? random.nextLong(-1L << 29, 1L << 29) : -random.nextInt(600_000);
        SensorReading reading = new SensorReading(
                device,
                anyOf(ATTRIBUTES),
                clock.instant().plusMillis(off),
                random.nextInt(10_000) / 100.0,
                readings.size(),
                anyOf(List.copyOf(EnumSet.complementOf(EnumSet.of(ReadingQuality.SEALED)))));
        readings.add(reading);
        return reading;
    }

    private void assertMatchesRecording(TwinReadModel readModel) {
        assertThat(StateSnapshot.of(readModel.now())).as("now, seed %d", seed).isEqualTo(recorded.getLast());
        for (int i = 0; i < 50; i++) {
            int minute = random.nextInt(MINUTES);
            assertThat(StateSnapshot.of(readModel.at(minute(minute))))
                    .as("minute %d, seed %d", minute, seed)
                    .isEqualTo(recorded.get(minute));
            assertHistoryMatchesReference(readModel);
        }
    }

    private void assertHistoryMatchesReference(TwinReadModel readModel) {
        SensorReading one = anyOf(readings);
        Instant from = random.nextBoolean() ? Instant.MIN : one.at();
        Instant until = random.nextInt(4) == 0 ? Instant.MAX : anyOf(readings).at();
        int limit = random.nextInt(1 << random.nextInt(8));
        List<SensorReading> all = readings.stream()
                .filter(it -> it.device().equals(one.device()) && it.attribute().equals(one.attribute()))
                .filter(it -> !it.at().isBefore(from) && it.at().isBefore(until))
                .sorted(Comparator.comparing(SensorReading::at))
                .toList();
        assertThat(readModel.readings(one.device(), one.attribute(), from, until, limit))
                .as("seed %d", seed)
                .isEqualTo(all.subList(Math.max(0, all.size() - limit), all.size()));
    }

    private Path file() {
        return twin.config().directory().resolve("history.sqlite");
    }

    /** @return the number of entries replayed */
    private long restart(OfflineAction whileStopped) {
        long before = twin.ledger().readCount();
        twin.restart(() -> {
            try {
                whileStopped.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        return twin.ledger().readCount() - before;
    }

    private interface OfflineAction {
        void run() throws IOException, SQLException;
    }

    private TwinReadModel awaitWritable() {
        TwinAwait.until("it has read the journal", twin.journal()::isWritable);
        return twin.readModel();
    }

    @Test
    void historyMatchesOnLeaderFollowerAndAfterRestart() {
        assertMatchesRecording(twin.readModel());
        assertThat(restart(() -> {})).isZero();
        assertMatchesRecording(twin.readModel());
        try (TwinFixture second = twin.standby(directory.resolve("second"))) {
            second.becomeLeader();
            assertMatchesRecording(second.readModel());
        }
    }

    @Test
    void historyMatchesAfterACrash() throws IOException {
        twin.append(new TwinEvent.DocumentStored("shelf", "key", Optional.of("the last chapter has been written")));
        long before = twin.ledger().readCount();
        Path killed = Files.createDirectory(directory.resolve("killed"));
        for (String name : List.of("history.sqlite", "history.sqlite-wal")) {
            Files.copy(file().resolveSibling(name), killed.resolve(name));
        }
        try (TwinFixture again = twin.standby(killed)) {
            again.becomeLeader();
            assertThat(twin.ledger().readCount() - before).isLessThanOrEqualTo(CHAPTER / 50 + 1);
            assertMatchesRecording(again.readModel());
        }
    }

    @Test
    void historyMatchesAfterItsFileIsLost() {
        restart(() -> Files.delete(file()));
        assertMatchesRecording(awaitWritable());
        restart(() -> Files.writeString(file(), "no database".repeat(1_000)));
        assertMatchesRecording(awaitWritable());
    }

    @Test
    void historyMatchesAfterOnlineRepairWithoutNotifications() {
        restart(() -> {
            try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite:" + file())) {
                sqlite.createStatement().executeUpdate("update runs set readings = x'0202020000'");
            }
        });
        List<TwinEvent> received = new CopyOnWriteArrayList<>();
        twin.journal().subscribe(received::addAll);
        TwinReadModel readModel = twin.readModel();
        assertThatThrownBy(() -> readModel.readings(IDS.getFirst(), CityVocabulary.POWER, Instant.MIN, Instant.MAX, 1))
                .isInstanceOf(EngineException.NotCurrent.class);
        assertThat(StateSnapshot.of(readModel.now())).as("the present stays").isEqualTo(recorded.getLast());
        awaitWritable();
        assertMatchesRecording(readModel);
        assertThat(received).isEmpty();
    }

    @Test
    void historyMatchesAfterPowerLossLeavesTheLedgerBehind() {
        List<Leaf> lost = new ArrayList<>();
        long before = twin.ledger().readCount();
        restart(() -> {
            twin.loseQuorum();
            lost.addAll(twin.ledger().truncateTo(10));
        });
        lost.forEach(leaf -> twin.ledger().put(new LedgerEntry(leaf.id(), leaf.publicPart(), leaf.privatePart())));
        twin.becomeLeader();
        assertThat(twin.ledger().readCount())
                .as("it waited, and did not begin anew")
                .isEqualTo(before);
        assertMatchesRecording(twin.readModel());
    }

    @Test
    void historyDropsWhatARestoredLedgerLacks() {
        restart(() -> twin.ledger().truncateTo(0));
        assertThat(awaitWritable().now().entities()).isEmpty();
        assertThat(twin.readModel().startTime()).isEmpty();
    }
}

package org.chancery.twin;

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
import org.chancery.console.clock.SetClock;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Leaf;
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

    private static final Instant BEGIN = Instant.parse("2027-03-01T12:00:00Z");
    private static final int MINUTES = 120;
    private static final int CHAPTER = 1_500;
    private static final List<String> ATTRIBUTES = List.of(Terms.POWER, Terms.ENERGY);
    private static final List<String> IDS =
            IntStream.range(0, 12).mapToObj(i -> Terms.id(Terms.METER, "m" + i)).toList();

    @TempDir
    private Path folder;

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);
    private final SetClock clock = new SetClock(BEGIN);
    private final List<Picture> recorded = new ArrayList<>();
    private final List<Reading> readings = new ArrayList<>();
    private final List<Order> unfinished = new ArrayList<>();
    private TrialTwin twin;

    private record Picture(List<Entity> entities, List<Entity> lamps, Map<String, List<?>> reportedAndDesired) {

        static Picture of(State state) {
            Map<String, List<?>> all = new TreeMap<>();
            IDS.forEach(id -> all.put(id, List.of(Map.copyOf(state.reported(id)), Map.copyOf(state.desired(id)))));
            return new Picture(List.copyOf(state.entities()), List.copyOf(state.ofType(Terms.LAMP)), all);
        }
    }

    @BeforeEach
    void live() {
        twin = TrialTwin.start(folder.resolve("leader"), clock, CHAPTER);
        for (int minute = 0; minute < MINUTES; minute++) {
            for (int second = 1 + random.nextInt(70); second <= 60; second += random.nextInt(50)) {
                clock.set(minute(minute - 1).plusSeconds(second));
                twin.journal()
                        .append(Stream.generate(this::event)
                                .limit(1 + random.nextInt(20))
                                .toList());
            }
            recorded.add(Picture.of(twin.mirror().now()));
        }
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Instant minute(int minute) {
        return BEGIN.plus(Duration.ofMinutes(minute + 1));
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Event event() {
        String id = anyOf(IDS);
        return switch (random.nextInt(40)) {
            case 0, 1 ->
                new Event.Described(new Entity(id, anyOf(List.of(Terms.LAMP, Terms.METER)), Map.of())
                        .having(Terms.PERIOD, random.nextInt(60))
                        .having(Terms.PERSONAL, random.nextInt(20) == 0));
            case 2 -> new Event.Removed(id);
            case 3, 4, 5, 6 -> order(id);
            default -> reading(id);
        };
    }

    private Order order(String device) {
        Order order = unfinished.isEmpty() || random.nextInt(3) == 0
                ? new Order("o" + random.nextLong(), "c", device, Terms.SWITCH, "on", Order.Stage.SENT, BEGIN, "")
                : unfinished
                        .remove(random.nextInt(unfinished.size()))
                        .reaching(Order.Stage.values()[1 + random.nextInt(4)], clock.instant(), "");
        if (!order.stage().isLast()) {
            unfinished.add(order);
        }
        return order;
    }

    /** Readings are up to ten minutes late; one in fifty has a timestamp that is days off. */
    private Reading reading(String device) {
        long off = random.nextInt(50) == 0 ? random.nextLong(-1L << 29, 1L << 29) : -random.nextInt(600_000);
        Reading reading = new Reading(
                device,
                anyOf(ATTRIBUTES),
                clock.instant().plusMillis(off),
                random.nextInt(10_000) / 100.0,
                readings.size(),
                anyOf(List.copyOf(EnumSet.complementOf(EnumSet.of(Quality.SEALED)))));
        readings.add(reading);
        return reading;
    }

    private void tellsWhatWasRecorded(Mirror mirror) {
        assertThat(Picture.of(mirror.now())).as("now, seed %d", seed).isEqualTo(recorded.getLast());
        for (int i = 0; i < 50; i++) {
            int minute = random.nextInt(MINUTES);
            assertThat(Picture.of(mirror.at(minute(minute))))
                    .as("minute %d, seed %d", minute, seed)
                    .isEqualTo(recorded.get(minute));
            historyIsAsAList(mirror);
        }
    }

    private void historyIsAsAList(Mirror mirror) {
        Reading one = anyOf(readings);
        Instant from = random.nextBoolean() ? Instant.MIN : one.at();
        Instant until = random.nextInt(4) == 0 ? Instant.MAX : anyOf(readings).at();
        int most = random.nextInt(1 << random.nextInt(8));
        List<Reading> all = readings.stream()
                .filter(it -> it.device().equals(one.device()) && it.attribute().equals(one.attribute()))
                .filter(it -> !it.at().isBefore(from) && it.at().isBefore(until))
                .sorted(Comparator.comparing(Reading::at))
                .toList();
        assertThat(mirror.readings(one.device(), one.attribute(), from, until, most))
                .as("seed %d", seed)
                .isEqualTo(all.subList(Math.max(0, all.size() - most), all.size()));
    }

    private Path file() {
        return twin.config().folder().resolve("history.sqlite");
    }

    /** @return the number of entries replayed */
    private long restart(Work meanwhile) {
        long before = twin.ledger().read();
        twin.restart(() -> {
            try {
                meanwhile.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        return twin.ledger().read() - before;
    }

    private interface Work {
        void run() throws IOException, SQLException;
    }

    private Mirror onceWritable() {
        Until.holds("it has read the journal", twin.journal()::isWritable);
        return twin.mirror();
    }

    @Test
    void onTheLeaderOnASecondNodeAndAfterARestartThatReadsNothingAgain() {
        tellsWhatWasRecorded(twin.mirror());
        assertThat(restart(() -> {})).isZero();
        tellsWhatWasRecorded(twin.mirror());
        try (TrialTwin second = twin.standby(folder.resolve("second"))) {
            second.lead();
            tellsWhatWasRecorded(second.mirror());
        }
    }

    @Test
    void afterACrashThatCostsOneChapter() throws IOException {
        twin.append(new Event.Kept("shelf", "key", Optional.of("the last chapter has been written")));
        long before = twin.ledger().read();
        Path killed = Files.createDirectory(folder.resolve("killed"));
        for (String name : List.of("history.sqlite", "history.sqlite-wal")) {
            Files.copy(file().resolveSibling(name), killed.resolve(name));
        }
        try (TrialTwin again = twin.standby(killed)) {
            again.lead();
            assertThat(twin.ledger().read() - before).isLessThanOrEqualTo(CHAPTER / 50 + 1);
            tellsWhatWasRecorded(again.mirror());
        }
    }

    @Test
    void afterItsFileWasLostOrOverwritten() {
        restart(() -> Files.delete(file()));
        tellsWhatWasRecorded(onceWritable());
        restart(() -> Files.writeString(file(), "no database".repeat(1_000)));
        tellsWhatWasRecorded(onceWritable());
    }

    @Test
    void afterDamageThatIsFoundWhileItRunsAndOfWhichFollowersHearNothing() {
        restart(() -> {
            try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite:" + file())) {
                sqlite.createStatement().executeUpdate("update runs set readings = x'0202020000'");
            }
        });
        List<Event> told = new CopyOnWriteArrayList<>();
        twin.journal().follow(told::addAll);
        Mirror mirror = twin.mirror();
        assertThatThrownBy(() -> mirror.readings(IDS.getFirst(), Terms.POWER, Instant.MIN, Instant.MAX, 1))
                .isInstanceOf(EngineException.NotCurrent.class);
        assertThat(Picture.of(mirror.now())).as("the present stays").isEqualTo(recorded.getLast());
        onceWritable();
        tellsWhatWasRecorded(mirror);
        assertThat(told).isEmpty();
    }

    @Test
    void afterAPowerCutThatLeftTheLedgersStoreBehindTheHistory() {
        List<Leaf> lost = new ArrayList<>();
        long before = twin.ledger().read();
        restart(() -> {
            twin.loseQuorum();
            lost.addAll(twin.ledger().cutTo(10));
        });
        lost.forEach(leaf -> twin.ledger().put(new Entry(leaf.id(), leaf.publicPart(), leaf.privatePart())));
        twin.lead();
        assertThat(twin.ledger().read()).as("it waited, and did not begin anew").isEqualTo(before);
        tellsWhatWasRecorded(twin.mirror());
    }

    @Test
    void butNothingThatARestoredLedgerHasNot() {
        restart(() -> twin.ledger().cutTo(0));
        assertThat(onceWritable().now().entities()).isEmpty();
        assertThat(twin.mirror().since()).isEmpty();
    }
}

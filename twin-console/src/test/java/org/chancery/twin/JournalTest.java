package org.chancery.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Appended events are committed once and in order, or the caller gets an error. */
class JournalTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final String METER = Terms.id(Terms.METER, "m-1");

    @TempDir
    private Path folder;

    private final List<Event> told = new CopyOnWriteArrayList<>();
    private TrialTwin twin;

    @BeforeEach
    void start() {
        twin = TrialTwin.start(folder.resolve("leader"), new SetClock(NOON));
        twin.journal().follow(told::addAll);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static Reading reading(int number) {
        return new Reading(METER, Terms.POWER, NOON.plusMillis(number), number + 0.5, number, Quality.TRUSTED);
    }

    private static List<Reading> readings(int from, int to) {
        return IntStream.range(from, to).mapToObj(JournalTest::reading).toList();
    }

    @Test
    void thePublicPartNamesNoDeviceAndNoValueAndDiffersForTheSameReading() {
        twin.append(reading(7));
        twin.append(reading(7));
        assertThat(twin.ledger().leaves())
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(told ->
                        told.matches("\\{\"at\":\"" + NOON + "\",\"events\":1,\"root\":\"[^\"]{44}\",\"twin\":1}"));
    }

    @Test
    void whatComesWhileAnEntryIsOnItsWaySharesTheNext() throws InterruptedException {
        List<Thread> callers = new ArrayList<>();
        synchronized (twin.ledger()) { // simulates a slow quorum
            for (Reading reading : readings(0, 20)) {
                Thread caller = Thread.ofPlatform().start(() -> twin.append(reading));
                Until.holds("it waits for its answer", () -> caller.getState() == Thread.State.WAITING);
                callers.add(caller);
            }
        }
        for (Thread caller : callers) {
            caller.join();
        }
        assertThat(told).containsExactlyInAnyOrderElementsOf(readings(0, 20));
        assertThat(twin.ledger().leaves()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void moreThanAnEntryHoldsIsPartedAndKeepsItsOrder() {
        twin.journal().append(readings(0, 20_001));
        assertThat(twin.ledger().leaves()).hasSize(2);
        assertThat(told.equals(readings(0, 20_001))).isTrue();
    }

    @Test
    void whatCannotBeWrittenIsRefusedWithAllOfItsCall() {
        Event notANumber = new Reading(METER, Terms.POWER, NOON, Double.NaN, 1, Quality.TRUSTED);
        Event tooLarge = new Event.Kept("shelf", "key", Optional.of("x".repeat(4 << 20)));
        for (Event wrong : List.of(notANumber, tooLarge)) {
            assertThatThrownBy(() -> twin.append(reading(1), wrong)).isInstanceOf(IllegalArgumentException.class);
        }
        twin.append(reading(2));
        assertThat(told).containsExactly(reading(2));
    }

    @ParameterizedTest
    @EnumSource(TrialLedger.Mishap.class)
    void anUnknownOutcomeIsSettledAndMakesOneEntry(TrialLedger.Mishap mishap) {
        twin.ledger().suffer(mishap);
        twin.ledger().suffer(TrialLedger.Mishap.ANSWER_LOST);
        twin.append(reading(1));
        assertThat(twin.ledger().leaves()).hasSize(1);
        assertThat(told).containsExactly(reading(1));
    }

    @Test
    void withoutAQuorumNothingShowsAndAfterwardsItGoesOn() {
        twin.loseQuorum();
        assertThat(twin.journal().isWritable()).isFalse();
        assertThatThrownBy(() -> twin.append(reading(1))).isInstanceOf(EngineException.NoQuorum.class);
        assertThat(twin.mirror().now().reported(METER)).isEmpty();
        twin.lead();
        twin.append(reading(2));
        assertThat(told).containsExactly(reading(2));
    }

    @Test
    void aNewLeaderIsNotWritableBeforeItHasReadWhatTheLastOneWrote() throws Exception {
        try (TrialTwin standby = twin.standby(folder.resolve("standby"))) {
            CountDownLatch reading = new CountDownLatch(1);
            Semaphore slow = new Semaphore(0);
            standby.journal().follow(events -> {
                reading.countDown();
                slow.acquireUninterruptibly();
            });
            try {
                assertThatThrownBy(() -> standby.append(reading(0))).isInstanceOf(EngineException.NoQuorum.class);
                twin.append(reading(1));
                reading.await();
                twin.ledger().lead(Optional.of(standby.config().folder().toString()));
                assertThat(standby.journal().isWritable()).isFalse();
            } finally {
                slow.release(2);
            }
            Until.holds("it takes over", standby.journal()::isWritable);
            standby.append(reading(2));
            Until.holds("the old leader follows", () -> told.equals(readings(1, 3)));
        }
    }

    @Test
    void aFollowerThatFailsOrAppendsHoldsNobodyUpAndOneThatLeftHearsNoMore() throws Exception {
        List<Event> heard = new CopyOnWriteArrayList<>();
        twin.journal().follow(events -> twin.append(reading(9)));
        try (AutoCloseable following = twin.journal().follow(heard::addAll)) {
            twin.append(reading(1));
        }
        twin.append(reading(2));
        assertThat(heard).containsExactly(reading(1));
        assertThat(told).isEqualTo(readings(1, 3));
    }

    @Test
    void entriesOfOthersAndEventsThatTheRootDoesNotCommitToAreShownByNoNode() {
        twin.append(reading(1));
        twin.append(reading(2));
        List<Leaf> honest = twin.ledger().leaves();
        twin.ledger().put(new Entry(UUID.randomUUID(), "{\"meter\":3}".getBytes(StandardCharsets.UTF_8), new byte[0]));
        twin.ledger().put(new Entry(UUID.randomUUID(), honest.get(1).publicPart(), new byte[] {1, 2, 3}));
        twin.ledger()
                .put(new Entry(
                        UUID.randomUUID(),
                        honest.get(1).publicPart(),
                        honest.get(0).privatePart()));
        twin.append(reading(3));
        assertThat(told).isEqualTo(readings(1, 4));
        assertThat(twin.mirror().at(NOON.plus(Duration.ofDays(1))).reported(METER))
                .containsValue(reading(3));
    }

    @Test
    void anEntryOfALaterVersionStopsTheNodeRatherThanBeLeftOut() {
        twin.ledger().put(new Entry(UUID.randomUUID(), "{\"twin\":3}".getBytes(StandardCharsets.UTF_8), new byte[0]));
        Until.holds("it stops", () -> !twin.journal().isWritable());
        assertThatThrownBy(() -> twin.append(reading(1))).isInstanceOf(EngineException.NoQuorum.class);
    }
}

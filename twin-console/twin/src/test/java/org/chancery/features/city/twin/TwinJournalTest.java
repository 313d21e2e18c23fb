package org.chancery.features.city.twin;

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
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Appended events are committed once and in order, or the caller gets an error. */
class TwinJournalTest {

    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final String METER = CityVocabulary.id(CityVocabulary.METER, "m-1");

    @TempDir
    private Path directory;

    private final List<TwinEvent> published = new CopyOnWriteArrayList<>();
    private TwinFixture twin;

    @BeforeEach
    void start() {
        twin = TwinFixture.start(directory.resolve("leader"), new ManuallySetClock(NOON));
        twin.journal().subscribe(published::addAll);
    }

    @AfterEach
    void stop() {
        twin.close();
    }

    private static SensorReading reading(int number) {
        return new SensorReading(
                METER, CityVocabulary.POWER, NOON.plusMillis(number), number + 0.5, number, ReadingQuality.TRUSTED);
    }

    private static List<SensorReading> readings(int from, int to) {
        return IntStream.range(from, to).mapToObj(TwinJournalTest::reading).toList();
    }

    @Test
    void publicPartNamesNoDeviceAndNoValueAndDiffersForTheSameReading() {
        twin.append(reading(7));
        twin.append(reading(7));
        assertThat(twin.ledger().leaves())
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(published -> published.matches(
                        "\\{\"at\":\"" + NOON + "\",\"events\":1,\"root\":\"[^\"]{44}\",\"twin\":1}"));
    }

    @Test
    void eventsArrivingDuringAnAppendShareTheNextEntry() throws InterruptedException {
        List<Thread> callers = new ArrayList<>();
        synchronized (twin.ledger()) { // simulates a slow quorum
            for (SensorReading reading : readings(0, 20)) {
                Thread caller = Thread.ofPlatform().start(() -> twin.append(reading));
                TwinAwait.until("it waits for its answer", () -> caller.getState() == Thread.State.WAITING);
                callers.add(caller);
            }
        }
        for (Thread caller : callers) {
            caller.join();
        }
        assertThat(published).containsExactlyInAnyOrderElementsOf(readings(0, 20));
        assertThat(twin.ledger().leaves()).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void moreThanAnEntryHoldsIsPartedAndKeepsItsOrder() {
        twin.journal().append(readings(0, 20_001));
        assertThat(twin.ledger().leaves()).hasSize(2);
        assertThat(published.equals(readings(0, 20_001))).isTrue();
    }

    @Test
    void invalidEventRejectsItsWholeCall() {
        TwinEvent notANumber =
                new SensorReading(METER, CityVocabulary.POWER, NOON, Double.NaN, 1, ReadingQuality.TRUSTED);
        TwinEvent tooLarge = new TwinEvent.DocumentStored("shelf", "key", Optional.of("x".repeat(4 << 20)));
        for (TwinEvent wrong : List.of(notANumber, tooLarge)) {
            assertThatThrownBy(() -> twin.append(reading(1), wrong)).isInstanceOf(IllegalArgumentException.class);
        }
        twin.append(reading(2));
        assertThat(published).containsExactly(reading(2));
    }

    @ParameterizedTest
    @EnumSource(FakeSideLedger.AppendFailure.class)
    void unknownOutcomeIsSettledAndMakesOneEntry(FakeSideLedger.AppendFailure mishap) {
        twin.ledger().injectFailure(mishap);
        twin.ledger().injectFailure(FakeSideLedger.AppendFailure.ANSWER_LOST);
        twin.append(reading(1));
        assertThat(twin.ledger().leaves()).hasSize(1);
        assertThat(published).containsExactly(reading(1));
    }

    @Test
    void withoutAQuorumNothingShowsAndAfterwardsItContinues() {
        twin.loseQuorum();
        assertThat(twin.journal().isWritable()).isFalse();
        assertThatThrownBy(() -> twin.append(reading(1))).isInstanceOf(EngineException.NoQuorum.class);
        assertThat(twin.readModel().now().reported(METER)).isEmpty();
        twin.becomeLeader();
        twin.append(reading(2));
        assertThat(published).containsExactly(reading(2));
    }

    @Test
    void newLeaderIsNotWritableBeforeItHasReadWhatTheLastOneWrote() throws Exception {
        try (TwinFixture standby = twin.standby(directory.resolve("standby"))) {
            CountDownLatch reading = new CountDownLatch(1);
            Semaphore slow = new Semaphore(0);
            standby.journal().subscribe(events -> {
                reading.countDown();
                slow.acquireUninterruptibly();
            });
            try {
                assertThatThrownBy(() -> standby.append(reading(0))).isInstanceOf(EngineException.NoQuorum.class);
                twin.append(reading(1));
                reading.await();
                twin.ledger().setLeader(Optional.of(standby.config().directory().toString()));
                assertThat(standby.journal().isWritable()).isFalse();
            } finally {
                slow.release(2);
            }
            TwinAwait.until("it takes over", standby.journal()::isWritable);
            standby.append(reading(2));
            TwinAwait.until("the old leader follows", () -> published.equals(readings(1, 3)));
        }
    }

    @Test
    void failingOrAppendingListenerBlocksNoOtherAndCanUnsubscribe() throws Exception {
        List<TwinEvent> received = new CopyOnWriteArrayList<>();
        twin.journal().subscribe(events -> twin.append(reading(9)));
        try (AutoCloseable subscription = twin.journal().subscribe(received::addAll)) {
            twin.append(reading(1));
        }
        twin.append(reading(2));
        assertThat(received).containsExactly(reading(1));
        assertThat(published).isEqualTo(readings(1, 3));
    }

    @Test
    void entriesOfOthersAndEventsThatTheRootDoesNotCommitToAreShownByNoNode() {
        twin.append(reading(1));
        twin.append(reading(2));
        List<Leaf> honest = twin.ledger().leaves();
        twin.ledger()
                .put(new LedgerEntry(UUID.randomUUID(), "{\"meter\":3}".getBytes(StandardCharsets.UTF_8), new byte[0]));
        twin.ledger().put(new LedgerEntry(UUID.randomUUID(), honest.get(1).publicPart(), new byte[] {1, 2, 3}));
        twin.ledger()
                .put(new LedgerEntry(
                        UUID.randomUUID(),
                        honest.get(1).publicPart(),
                        honest.get(0).privatePart()));
        twin.append(reading(3));
        assertThat(published).isEqualTo(readings(1, 4));
        assertThat(twin.readModel().at(NOON.plus(Duration.ofDays(1))).reported(METER))
                .containsValue(reading(3));
    }

    @Test
    void entryOfALaterVersionStopsTheNodeRatherThanBeLeftOut() {
        twin.ledger()
                .put(new LedgerEntry(UUID.randomUUID(), "{\"twin\":2}".getBytes(StandardCharsets.UTF_8), new byte[0]));
        TwinAwait.until("it stops", () -> !twin.journal().isWritable());
        assertThatThrownBy(() -> twin.append(reading(1))).isInstanceOf(EngineException.NoQuorum.class);
    }
}

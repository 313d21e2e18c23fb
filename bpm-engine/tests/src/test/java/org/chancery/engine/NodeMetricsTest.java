package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.await;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.CommitTiming;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.NodeWorkload;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemoryLedger.Fault;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics that a node exposes. */
@EachDatabase
class NodeMetricsTest {

    private static final Duration QUORUM_DELAY = Duration.ofMillis(30);

    @TempDir
    private Path directory;

    private final InMemoryLedger ledger = new InMemoryLedger();

    @Test
    void commitsAreTimedAndRejectionsCountedByReason() throws Exception {
        try (Engine engine = ErrandServiceFixture.start(directory, ledger)) {
            List<CommitTiming> timings = new ArrayList<>();
            engine.onCommit(timings::add);
            ledger.beforeCommit(entry -> pause());
            String task = ErrandServiceFixture.task(engine, ErrandServiceFixture.submit(engine, "PT1H"));
            ledger.beforeCommit(entry -> {});
            assertThat(timings).isNotEmpty().allSatisfy(commit -> {
                assertThat(commit.errorCode()).isEmpty();
                assertThat(commit.quorum()).isGreaterThanOrEqualTo(QUORUM_DELAY);
                assertThat(commit.total()).isGreaterThan(commit.quorum());
            });

            timings.clear();
            ledger.fail(Fault.LOST_ANSWER_AND_ENTRY, 1);
            assertThatThrownBy(() -> decide(engine, task)).isInstanceOf(EngineException.UnknownOutcome.class);
            await(engine, EngineAvailability.OPEN);
            ledger.quorum(false);
            await(engine, EngineAvailability.NO_QUORUM);
            assertThatThrownBy(() -> decide(engine, task)).isInstanceOf(EngineException.NoQuorum.class);
            assertThat(timings)
                    .extracting(CommitTiming::errorCode)
                    .containsOnly(Optional.of("unknown-outcome"), Optional.of("no-quorum"));
        }
    }

    @Test
    void workIsCountedAlsoWhileNothingCanBeWritten() throws Exception {
        try (Engine engine = ErrandServiceFixture.start(directory, ledger)) {
            assertThat(engine.workload()).isEqualTo(new NodeWorkload(0, 0, 0));
            List<Long> lagBeforeTheDatabaseCommits = new CopyOnWriteArrayList<>();
            ledger.afterCommit(leaf -> lagBeforeTheDatabaseCommits.add(engine.replayLag()));
            ErrandServiceFixture.submit(engine, "PT0S");
            ErrandServiceFixture.submit(engine, "PT1H");
            assertThat(lagBeforeTheDatabaseCommits).contains(1L);
            ledger.quorum(false);
            await(engine, EngineAvailability.NO_QUORUM);
            assertThat(engine.workload()).as("one deadline is over").isEqualTo(new NodeWorkload(2, 1, 0));
            assertThat(engine.replayLag()).isZero();
        }
    }

    @Test
    void jobIsReportedWhileItRuns() throws Exception {
        EngineConfig config = new EngineConfig(
                        "engine-1",
                        DatabaseFixture.in(directory),
                        Clock.systemUTC(),
                        List.of(ErrandServiceFixture.bundle()),
                        Map.of(),
                        true)
                .withTimers(TestTimers.FAST);
        try (Engine engine = EngineNode.start(config, ledger, new InMemorySubjectKeyStore())) {
            List<Duration> seen = new CopyOnWriteArrayList<>();
            ledger.beforeCommit(entry -> seen.add(engine.longestRunningJob()));

            ErrandServiceFixture.submit(engine, "PT0S");

            LicenceNodeFixture.awaitCondition(
                    "the timer runs", () -> seen.stream().anyMatch(Duration::isPositive));
            LicenceNodeFixture.awaitCondition(
                    "the timer has ended", () -> engine.longestRunningJob().isZero());
        }
    }

    private static void decide(Engine engine, String task) {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
    }

    private static void pause() {
        try {
            Thread.sleep(QUORUM_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

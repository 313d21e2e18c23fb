package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNode.await;
import static org.chancery.engine.casework.BareEngine.AMR_LI;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemoryLedger.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics that a node exposes. */
@EachDatabase
class FiguresTest {

    private static final Duration QUORUM = Duration.ofMillis(30);

    @TempDir
    private Path folder;

    private final InMemoryLedger ledger = new InMemoryLedger();

    @Test
    void commitsAreTimedAndRefusalsTellTheirReason() throws Exception {
        try (Engine engine = Errand.start(folder, ledger)) {
            List<CommitTime> told = new ArrayList<>();
            engine.onCommit(told::add);
            ledger.beforeCommit(entry -> pause());
            String task = Errand.task(engine, Errand.file(engine, "PT1H"));
            ledger.beforeCommit(entry -> {});
            assertThat(told).isNotEmpty().allSatisfy(commit -> {
                assertThat(commit.refusal()).isEmpty();
                assertThat(commit.quorum()).isGreaterThanOrEqualTo(QUORUM);
                assertThat(commit.whole()).isGreaterThan(commit.quorum());
            });

            told.clear();
            ledger.fail(Fault.LOST_ANSWER_AND_ENTRY, 1);
            assertThatThrownBy(() -> decide(engine, task)).isInstanceOf(EngineException.UnknownOutcome.class);
            await(engine, Availability.OPEN);
            ledger.quorum(false);
            await(engine, Availability.NO_QUORUM);
            assertThatThrownBy(() -> decide(engine, task)).isInstanceOf(EngineException.NoQuorum.class);
            assertThat(told)
                    .extracting(CommitTime::refusal)
                    .containsOnly(Optional.of("unknown-outcome"), Optional.of("no-quorum"));
        }
    }

    @Test
    void theWorkIsCountedAlsoWhileNothingCanBeWritten() throws Exception {
        try (Engine engine = Errand.start(folder, ledger)) {
            assertThat(engine.workload()).isEqualTo(new Workload(0, 0, 0));
            List<Long> lagBeforeTheDatabaseCommits = new CopyOnWriteArrayList<>();
            ledger.afterCommit(leaf -> lagBeforeTheDatabaseCommits.add(engine.replayLag()));
            Errand.file(engine, "PT0S");
            Errand.file(engine, "PT1H");
            assertThat(lagBeforeTheDatabaseCommits).contains(1L);
            ledger.quorum(false);
            await(engine, Availability.NO_QUORUM);
            assertThat(engine.workload()).as("one deadline is over").isEqualTo(new Workload(2, 1, 0));
            assertThat(engine.replayLag()).isZero();
        }
    }

    private static void decide(Engine engine, String task) {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
    }

    private static void pause() {
        try {
            Thread.sleep(QUORUM);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

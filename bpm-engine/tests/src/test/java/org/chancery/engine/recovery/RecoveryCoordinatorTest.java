package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowingConsumer;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemoryLedger.Fault;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.runtime.Job;

/** Tests closing and reopening the gate: term changes, fencing, quorum loss and stale job locks. */
@EachDatabase
class RecoveryCoordinatorTest extends SingleNodeFixture {

    /** Startup timeout when no progress is made. */
    private static final long QUIET_MILLIS = 20_000;

    @Test
    void decisionOfAnEarlierTermIsRejected() throws Exception {
        startProcess();
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            updateRow(connection);
            ledger.nextTerm();
            assertThatThrownBy(connection::commit)
                    .isInstanceOf(CommitRejectedException.class)
                    .satisfies(e -> assertThat(CommitRejectedException.findReason(e))
                            .containsInstanceOf(EngineException.NotCurrent.class));
        }
        awaitOpen();
        assertDatabaseMatchesLedger();
    }

    @Test
    void transactionStartedBeforeAFenceIsRejected() throws Exception {
        startProcess();
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            updateRow(connection);
            node.gate.close();
            awaitOpen();
            assertThatThrownBy(connection::commit).isInstanceOf(CommitRejectedException.class);
        }
        assertDatabaseMatchesLedger();
    }

    /** Data read by the first statement may be stale after a reopening, even if all changes are made later. */
    @Test
    void transactionThatSpansAReopeningIsRejectedAndItsRetryCommits() throws Exception {
        String query = "select VALUE_ from ACT_GE_PROPERTY";
        Map<String, ThrowingConsumer<Connection>> firstStatements = Map.of(
                "prepared query",
                        connection -> connection.prepareStatement(query).executeQuery(),
                "plain query", connection -> connection.createStatement().executeQuery(query),
                "update", SingleNodeFixture::updateRow);
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            for (String first : firstStatements.keySet()) {
                firstStatements.get(first).accept(connection);
                node.gate.close();
                awaitOpen();
                long leaves = ledger.head().size();
                updateRow(connection);
                assertThatThrownBy(connection::commit, "commit after a stale %s", first)
                        .satisfies(e -> assertThat(CommitRejectedException.findReason(e))
                                .containsInstanceOf(EngineException.NotCurrent.class));
                assertThat(ledger.head().size()).isEqualTo(leaves);
            }
            updateRow(connection);
            connection.commit();
        }
        assertThat(count("ACT_GE_PROPERTY where VALUE_ = '7'")).isOne();
        assertDatabaseMatchesLedger();
    }

    @Test
    void rejectedJobKeepsItsRetriesAndItsLockIsReleasedAtTheNextOpening() throws Exception {
        startProcess();
        Job job = node.engine.getManagementService().createJobQuery().list().get(0);
        long logs = node.engine.getHistoryService().createHistoricJobLogQuery().count();
        ledger.fail(Fault.NO_QUORUM, 1);
        assertThatThrownBy(() -> node.engine.getManagementService().executeJob(job.getId()))
                .isInstanceOf(RuntimeException.class);
        awaitOpen();
        Job after = node.engine
                .getManagementService()
                .createJobQuery()
                .jobId(job.getId())
                .singleResult();
        assertThat(after.getRetries()).isEqualTo(job.getRetries());
        assertThat(node.engine.getHistoryService().createHistoricJobLogQuery().count())
                .isEqualTo(logs);
        lock(job.getId());
        node.gate.close();
        awaitOpen();
        await("the lock is released", () -> count("ACT_RU_JOB where LOCK_OWNER_ is not null") == 0);
        node.engine.getManagementService().executeJob(job.getId());
        assertDatabaseMatchesLedger();
    }

    private void lock(String job) throws SQLException {
        try (Connection connection = node.gated.getConnection();
                PreparedStatement lock = connection.prepareStatement(
                        "update ACT_RU_JOB set LOCK_OWNER_ = 'a dead leader' where ID_ = ?")) {
            lock.setString(1, job);
            assertThat(lock.executeUpdate()).isEqualTo(1);
        }
    }

    /** Startup waits only for the gate to open. Locks are released through the gate, which may be slow. */
    @Test
    void nodeIsOpenBeforeTheJobLocksOfItsPredecessorAreReleased() throws Exception {
        startProcess();
        lock(node.engine.getManagementService().createJobQuery().list().get(0).getId());
        node.coordinator.close();
        CountDownLatch open = new CountDownLatch(1);
        ledger.beforeCommit(entry -> {
            // The barrier, which comes first, changes no row.
            if (entry.privatePart().length > 0) {
                await(open);
            }
        });
        CommitGate gate = new GenesisInitializer(new SchemaInstaller(List.of()))
                .prepare("node", node.database, ledger, Clock.systemUTC(), CommitFailpoints.NONE, QUIET_MILLIS);
        try (RecoveryCoordinator next = new RecoveryCoordinator(gate, ledger, node.database)) {
            next.start();
            try {
                next.awaitServing(QUIET_MILLIS);
                assertThat(gate.isOpen()).isTrue();
                assertThat(count("ACT_RU_JOB where LOCK_OWNER_ is not null")).isEqualTo(1);
            } finally {
                open.countDown();
            }
            await("the lock is released", () -> count("ACT_RU_JOB where LOCK_OWNER_ is not null") == 0);
        }
        assertDatabaseMatchesLedger();
    }

    @Test
    void lateAnswerOfTheOthersLeavesTheGateOpen() throws Exception {
        InMemoryLedger others = new InMemoryLedger();
        try (GatedEngineFixture tolerant =
                new GatedEngineFixture(others, GatedEngineFixture.newDatabase(), List.of(), Duration.ofMinutes(10))) {
            long before = others.head().size();
            others.quorum(false);
            awaitFullPoll(others);
            others.quorum(true);
            awaitFullPoll(others);
            assertThat(tolerant.gate.isOpen()).isTrue();
            assertThat(others.head().size()).as("no barrier was needed").isEqualTo(before);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits for three polls: the first may predate this call, and the third shows that the second has finished. */
    private static void awaitFullPoll(InMemoryLedger ledger) throws Exception {
        long before = ledger.termQueries();
        await("the keeper looks", () -> ledger.termQueries() > before + 2);
    }

    @Test
    void lostQuorumClosesTheGate() throws Exception {
        ledger.quorum(false);
        await("the gate closes", () -> !node.gate.isOpen());
        ledger.quorum(true);
    }

    /** Appends another node's record that no local key can decrypt, so no later record can be applied. */
    @Test
    void permanentReplayFailureIsNotReportedAsCatchingUp() throws Exception {
        ledger.fail(Fault.LOST_ANSWER, 1);
        byte[] record = "{\"kind\":\"business\",\"transitions\":[],\"v\":3}".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> ledger.append(new LedgerEntry(UUID.randomUUID(), record, new byte[] {1, 2, 3}), 1))
                .isInstanceOf(LedgerException.UnknownOutcome.class);
        await("replay stops", () -> node.coordinator.availability() == EngineAvailability.DIVERGED);
        assertThat(node.coordinator.divergence())
                .hasValueSatisfying(why -> assertThat(why).hasMessageContaining("cannot be read here"));
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> updateRow(connection))
                    .satisfies(e -> assertThat(CommitRejectedException.findReason(e))
                            .containsInstanceOf(EngineException.Diverged.class));
        }
    }

    /** The node cannot execute any command, so another node must lead. */
    @Test
    void nodeWhoseReplayStoppedGivesUpLeadership() throws Exception {
        AtomicBoolean mayLead = new AtomicBoolean();
        CountDownLatch handedOver = new CountDownLatch(1);
        ledger.members((ClusterMessaging) Proxy.newProxyInstance(
                ClusterMessaging.class.getClassLoader(),
                new Class<?>[] {ClusterMessaging.class},
                (proxy, method, args) -> {
                    switch (method.getName()) {
                        case "setLeaderEligible" -> mayLead.set((boolean) args[0]);
                        case "transferLeadership" -> handedOver.countDown();
                        case "leader" -> {
                            return Optional.of("self");
                        }
                        case "self" -> {
                            return "self";
                        }
                        default -> throw new UnsupportedOperationException(method.getName());
                    }
                    return null;
                }));
        node.coordinator.attach(new RecoveryCoordinator.GateListener() {
            @Override
            public void onReplayed(Set<String> tables) {}

            @Override
            public void onOpened() {}

            @Override
            public void onClosed() {}
        });
        assertThat(mayLead).isTrue();
        permanentReplayFailureIsNotReportedAsCatchingUp();
        await(handedOver);
        assertThat(mayLead).isFalse();
    }

    @Test
    void databaseThatFailsIsReportedAndIsNoMissingLeader() throws Exception {
        node.coordinator.close();
        AtomicInteger tries = new AtomicInteger();
        DataSource full = (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, args) -> {
                    tries.incrementAndGet();
                    throw new SQLException("no space left on device");
                });
        try (RecoveryCoordinator coordinator = new RecoveryCoordinator(node.gate, ledger, full)) {
            coordinator.start();
            await("it has failed, and tries again", () -> tries.get() > 1);
            assertThatThrownBy(() -> coordinator.awaitServing(200))
                    .isInstanceOf(EngineException.Failed.class)
                    .hasMessageContaining("no space left on device");
        }
    }

    @Test
    void slowJobHoldsUpOtherJobsAndNotTheGate() throws Exception {
        CountDownLatch jobEnds = new CountDownLatch(1);
        AtomicInteger opened = new AtomicInteger();
        node.coordinator.attach(new RecoveryCoordinator.GateListener() {
            @Override
            public void onReplayed(Set<String> tables) {}

            @Override
            public void onOpened() {
                opened.incrementAndGet();
            }

            @Override
            public void onClosed() {
                try {
                    jobEnds.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        });
        long before = ledger.head().size();
        node.gate.close();
        await("a barrier is written", () -> ledger.head().size() > before);
        awaitOpen();
        startProcess();
        int seen = opened.get();
        long polls = ledger.termQueries();
        await("the keeper looks", () -> ledger.termQueries() > polls + 2);
        assertThat(opened).hasValue(seen);
        jobEnds.countDown();
        await("jobs run again", () -> opened.get() == seen + 1);
    }
}

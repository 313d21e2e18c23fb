package org.chancery.engine.replay;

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
import org.chancery.engine.Availability;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateRefused;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemoryLedger.Fault;
import org.chancery.ledger.Entry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.runtime.Job;

/** Tests closing and reopening the gate: term changes, fencing, quorum loss and stale job locks. */
@EachDatabase
class KeeperTest extends OneNode {

    /** Startup timeout when no progress is made. */
    private static final long QUIET_MILLIS = 20_000;

    @Test
    void aDecisionOfAnEarlierTermIsRefused() throws Exception {
        begin();
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            change(connection);
            ledger.nextTerm();
            assertThatThrownBy(connection::commit)
                    .isInstanceOf(GateRefused.class)
                    .satisfies(e ->
                            assertThat(GateRefused.reason(e)).containsInstanceOf(EngineException.NotCurrent.class));
        }
        awaitOpen();
        databaseEqualsLedger();
    }

    @Test
    void whatBeganBeforeAFenceIsRefusedAfterIt() throws Exception {
        begin();
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            change(connection);
            node.gate.close();
            awaitOpen();
            assertThatThrownBy(connection::commit).isInstanceOf(GateRefused.class);
        }
        databaseEqualsLedger();
    }

    /** Data read by the first statement may be stale after a reopening, even if all changes are made later. */
    @Test
    void aTransactionThatSpansAReopeningIsRefusedAndItsRetryCommits() throws Exception {
        String query = "select VALUE_ from ACT_GE_PROPERTY";
        Map<String, ThrowingConsumer<Connection>> firstStatements = Map.of(
                "prepared query",
                        connection -> connection.prepareStatement(query).executeQuery(),
                "plain query", connection -> connection.createStatement().executeQuery(query),
                "update", OneNode::change);
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            for (String first : firstStatements.keySet()) {
                firstStatements.get(first).accept(connection);
                node.gate.close();
                awaitOpen();
                long leaves = ledger.head().size();
                change(connection);
                assertThatThrownBy(connection::commit, "commit after a stale %s", first)
                        .satisfies(e ->
                                assertThat(GateRefused.reason(e)).containsInstanceOf(EngineException.NotCurrent.class));
                assertThat(ledger.head().size()).isEqualTo(leaves);
            }
            change(connection);
            connection.commit();
        }
        assertThat(count("ACT_GE_PROPERTY where VALUE_ = '7'")).isOne();
        databaseEqualsLedger();
    }

    @Test
    void aRefusedJobKeepsItsRetriesAndItsLockIsReleasedAtTheNextOpening() throws Exception {
        begin();
        Job job = node.engine.getManagementService().createJobQuery().list().get(0);
        long logs = count("ACT_HI_JOB_LOG");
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
        assertThat(count("ACT_HI_JOB_LOG")).isEqualTo(logs);
        lock(job.getId());
        node.gate.close();
        awaitOpen();
        await("the lock is released", () -> count("ACT_RU_JOB where LOCK_OWNER_ is not null") == 0);
        node.engine.getManagementService().executeJob(job.getId());
        databaseEqualsLedger();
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
    void theNodeIsOpenBeforeTheJobLocksOfItsPredecessorAreReleased() throws Exception {
        begin();
        lock(node.engine.getManagementService().createJobQuery().list().get(0).getId());
        node.keeper.close();
        CountDownLatch open = new CountDownLatch(1);
        ledger.beforeCommit(entry -> {
            // The barrier, which comes first, changes no row.
            if (entry.privatePart().length > 0) {
                await(open);
            }
        });
        Gate gate = new Genesis(new SchemaScripts(List.of()))
                .prepare("node", node.database, ledger, Clock.systemUTC(), GateSteps.NONE, QUIET_MILLIS);
        try (Keeper next = new Keeper(gate, ledger, node.database)) {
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
        databaseEqualsLedger();
    }

    @Test
    void aLateAnswerOfTheOthersLeavesTheGateOpen() throws Exception {
        InMemoryLedger others = new InMemoryLedger();
        try (TestNode patient = new TestNode(others, TestNode.newDatabase(), List.of(), Duration.ofMinutes(10))) {
            long before = others.head().size();
            others.quorum(false);
            keeperLooksTwice(others);
            others.quorum(true);
            keeperLooksTwice(others);
            assertThat(patient.gate.isOpen()).isTrue();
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
    private static void keeperLooksTwice(InMemoryLedger ledger) throws Exception {
        long before = ledger.termsAsked();
        await("the keeper looks", () -> ledger.termsAsked() > before + 2);
    }

    @Test
    void aLostQuorumClosesTheGate() throws Exception {
        ledger.quorum(false);
        await("the gate closes", () -> !node.gate.isOpen());
        ledger.quorum(true);
    }

    /** Appends another node's record that no local key can decrypt, so no later record can be applied. */
    @Test
    void whatStopsReplayForGoodIsSaidAndIsNoCatchingUp() throws Exception {
        ledger.fail(Fault.LOST_ANSWER, 1);
        byte[] record = "{\"kind\":\"business\",\"transitions\":[],\"v\":3}".getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> ledger.append(new Entry(UUID.randomUUID(), record, new byte[] {1, 2, 3}), 1))
                .isInstanceOf(LedgerException.UnknownOutcome.class);
        await("replay stops", () -> node.keeper.availability() == Availability.DIVERGED);
        assertThat(node.keeper.divergence())
                .hasValueSatisfying(why -> assertThat(why).hasMessageContaining("cannot be read here"));
        try (Connection connection = node.gated.getConnection()) {
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> change(connection))
                    .satisfies(
                            e -> assertThat(GateRefused.reason(e)).containsInstanceOf(EngineException.Diverged.class));
        }
    }

    /** The node cannot execute any command, so another node must lead. */
    @Test
    void aNodeWhoseReplayStoppedGivesTheLeadForGood() throws Exception {
        AtomicBoolean mayLead = new AtomicBoolean();
        CountDownLatch handedOver = new CountDownLatch(1);
        ledger.members((Members) Proxy.newProxyInstance(
                Members.class.getClassLoader(), new Class<?>[] {Members.class}, (proxy, method, args) -> {
                    switch (method.getName()) {
                        case "mayLead" -> mayLead.set((boolean) args[0]);
                        case "handOver" -> handedOver.countDown();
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
        node.keeper.attach(new Keeper.Dependants() {
            @Override
            public void replayed(Set<String> tables) {}

            @Override
            public void opened() {}

            @Override
            public void closed() {}
        });
        assertThat(mayLead).isTrue();
        whatStopsReplayForGoodIsSaidAndIsNoCatchingUp();
        await(handedOver);
        assertThat(mayLead).isFalse();
    }

    @Test
    void aDatabaseThatFailsIsNamedAndIsNoMissingLeader() throws Exception {
        node.keeper.close();
        AtomicInteger tries = new AtomicInteger();
        DataSource full = (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, args) -> {
                    tries.incrementAndGet();
                    throw new SQLException("no space left on device");
                });
        try (Keeper keeper = new Keeper(node.gate, ledger, full)) {
            keeper.start();
            await("it has failed, and tries again", () -> tries.get() > 1);
            assertThatThrownBy(() -> keeper.awaitServing(200))
                    .isInstanceOf(EngineException.Failed.class)
                    .hasMessageContaining("no space left on device");
        }
    }

    @Test
    void aSlowJobHoldsUpOtherJobsAndNotTheGate() throws Exception {
        CountDownLatch jobEnds = new CountDownLatch(1);
        AtomicInteger opened = new AtomicInteger();
        node.keeper.attach(new Keeper.Dependants() {
            @Override
            public void replayed(Set<String> tables) {}

            @Override
            public void opened() {
                opened.incrementAndGet();
            }

            @Override
            public void closed() {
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
        begin();
        int seen = opened.get();
        long looked = ledger.termsAsked();
        await("the keeper looks", () -> ledger.termsAsked() > looked + 2);
        assertThat(opened).hasValue(seen);
        jobEnds.countDown();
        await("jobs run again", () -> opened.get() == seen + 1);
    }
}

package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.fixtures.InMemoryLedger.Fault;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.Test;

/** Tests replay and audit with unknown outcomes, concurrent writes and a divergent database. */
@EachDatabase
class GateReplayTest extends SingleNodeFixture {

    @Test
    void unknownOutcomeThatIsInTheLogIsReplayed() throws Exception {
        startProcess();
        String task = task();
        ledger.fail(Fault.LOST_ANSWER, 1);
        assertThatThrownBy(() -> node.engine.getTaskService().complete(task))
                .satisfies(e -> assertThat(CommitRejectedException.findReason(e))
                        .containsInstanceOf(EngineException.UnknownOutcome.class));
        awaitOpen();
        assertThat(node.engine.getTaskService().createTaskQuery().taskId(task).count())
                .isZero();
        assertDatabaseMatchesLedger();
    }

    @Test
    void unknownOutcomeThatIsNotInTheLogLeavesNothing() throws Exception {
        startProcess();
        String task = task();
        ledger.fail(Fault.LOST_ANSWER_AND_ENTRY, 1);
        assertThatThrownBy(() -> node.engine.getTaskService().complete(task))
                .satisfies(e -> assertThat(CommitRejectedException.findReason(e))
                        .containsInstanceOf(EngineException.UnknownOutcome.class));
        awaitOpen();
        assertThat(node.engine.getTaskService().createTaskQuery().taskId(task).count())
                .isEqualTo(1);
        node.engine.getTaskService().complete(task);
        assertDatabaseMatchesLedger();
    }

    @Test
    void auditIsConsistentDuringConcurrentWork() throws Exception {
        AtomicLong started = new AtomicLong();
        Thread work = Thread.ofPlatform().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                startProcess();
                started.incrementAndGet();
            }
        });
        try {
            long seen = -1;
            for (int i = 0; i < 4; i++) {
                long before = started.get();
                // the previous audit may already have seen the first one's leaf
                await("work goes on", () -> started.get() > before + 1);
                AuditReport report = new DatabaseAuditor(ledger, null).audit(node.database);
                assertThat(report.differences()).isEmpty();
                assertThat(report.head()).isGreaterThan(seen);
                seen = report.head();
            }
        } finally {
            work.interrupt();
            work.join();
        }
    }

    @Test
    void removedMarkDoesNotHideWhatItsLeafDid() throws Exception {
        startProcess();
        long leaf = ledger.head().size() - 1;
        try (Connection connection = node.database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("delete from CH_LEAF where LEAF_ = " + leaf);
            connection.commit();
        }
        assertThat(new DatabaseAuditor(ledger, null)
                        .audit(node.database, node.gate.appliedLeaves())
                        .differences())
                .extracting(AuditReport.Difference::table)
                .containsExactly("CH_LEAF");
    }

    @Test
    void divergentDatabaseStopsReplayAndIsReported() throws Exception {
        startProcess();
        LedgerEntry elsewhere = node.gate
                .records()
                .createGenesis(
                        List.of(RowImage.delete(
                                node.gate.schema().find("ACT_RU_TASK").orElseThrow(), new Object[] {"a task"})),
                        List.of(),
                        1);
        ledger.append(elsewhere, ledger.writableTerm().orElseThrow());
        node.gate.close();
        await("replay stops", () -> node.coordinator.divergence().isPresent());
        assertThat(node.coordinator.divergence())
                .hasValueSatisfying(d -> assertThat(d).hasMessageContaining("ACT_RU_TASK"));
        assertThat(node.coordinator.availability()).isNotEqualTo(EngineAvailability.OPEN);
    }
}

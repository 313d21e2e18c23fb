package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a stalled commit overtaken by others is not reported as tampering and hides none. */
@EachDatabase
class AuditUnderLoadTest {

    /** One more than the limit for an offline database. */
    private static final int OTHERS = 1_001;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final CountDownLatch stalled = new CountDownLatch(1);
    private final CountDownLatch resume = new CountDownLatch(1);
    private volatile Thread slow;
    private GatedEngineFixture node;

    @BeforeEach
    void start() throws Exception {
        node = new GatedEngineFixture(ledger, GatedEngineFixture.newDatabase(), this::onCommitStep);
        slow = Thread.ofPlatform().unstarted(() -> insertRow("slow"));
        slow.start();
        assertThat(stalled.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        resume.countDown();
        slow.join();
        node.close();
    }

    private void onCommitStep(CommitFailpoints.Step step, LedgerEntry record) {
        if (step == CommitFailpoints.Step.BEFORE_COMMIT && Thread.currentThread() == slow) {
            stalled.countDown();
            try {
                resume.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Inserts one row, which appends one leaf. */
    private void insertRow(String name) {
        try (Connection connection = node.gated.getConnection();
                PreparedStatement insert = connection.prepareStatement(
                        "insert into ACT_GE_PROPERTY (NAME_, VALUE_, REV_) values (?, ?, ?)")) {
            connection.setAutoCommit(false);
            insert.setString(1, name);
            insert.setString(2, "noted");
            insert.setInt(3, 1);
            insert.executeUpdate();
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private AuditReport audit() throws SQLException {
        return new DatabaseAuditor(ledger, null).audit(node.database, node.gate.appliedLeaves());
    }

    @Test
    void stalledCommitIsNotReportedAsTampering() throws Exception {
        for (int i = 0; i < OTHERS; i++) {
            insertRow("other " + i);
        }
        AuditReport report = audit();
        assertThat(report.differences()).isEmpty();
        assertThat(report.behind()).isEqualTo(1);
        resume.countDown();
        slow.join();
        assertThat(audit().behind()).isZero();
    }

    @Test
    void laterRowRemovedWithItsMarkIsReported() throws Exception {
        insertRow("gone");
        long leaf = ledger.head().size() - 1;
        insertRow("last");
        try (Connection connection = node.database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("delete from CH_LEAF where LEAF_ = " + leaf);
            statement.executeUpdate("delete from ACT_GE_PROPERTY where NAME_ = 'gone'");
            connection.commit();
        }
        AuditReport report = audit();
        assertThat(report.differences())
                .extracting(AuditReport.Difference::table)
                .containsExactlyInAnyOrder("ACT_GE_PROPERTY", "CH_LEAF");
        assertThat(report.behind()).isEqualTo(1);
    }
}

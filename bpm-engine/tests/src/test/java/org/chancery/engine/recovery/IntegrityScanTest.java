package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests integrity scans under concurrent writes whose commits complete out of order. */
@EachDatabase
class IntegrityScanTest {

    private static final long SEED = 20261219;
    private static final int WRITERS = 4;
    private static final int SCANS = 60;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final Random delays = new Random(SEED);
    private volatile boolean slow;
    private GatedEngineFixture node;
    private LedgerStateStore state;

    @BeforeEach
    void start() throws Exception {
        System.out.println("IntegrityScanTest seed " + SEED);
        node = new GatedEngineFixture(
                ledger, GatedEngineFixture.emptyDatabase(), RandomRowWriter.TABLES, this::onCommitStep);
        try (Connection connection = node.database.getConnection()) {
            List<TableDefinition> marks = GatedSchema.loadMarkerTables(connection);
            connection.rollback();
            state = new LedgerStateStore(ledger, node.gate.schema(), marks, Optional.empty());
        }
    }

    @AfterEach
    void stop() {
        state.close();
        node.close();
    }

    /**
     * Delays some database commits after their leaf is appended, so that others overtake them. The delays also limit
     * the write rate: each scan has to replay what was written meanwhile, and takes seconds if the writers use all of
     * the CPU.
     */
    private void onCommitStep(CommitFailpoints.Step step, LedgerEntry record) {
        if (slow && step == CommitFailpoints.Step.BEFORE_COMMIT) {
            int millis;
            synchronized (delays) {
                millis = delays.nextBoolean() ? delays.nextInt(80) : 0;
            }
            LockSupport.parkNanos(millis * 1_000_000L);
        }
    }

    private IntegrityScan scan() throws SQLException {
        IntegrityScan scan =
                new IntegrityScan(new AlignedSnapshotReader(node.database, node.gate.appliedLeaves(), state), state);
        boolean more = true;
        while (more) {
            more = scan.next();
        }
        return scan;
    }

    private void write(RandomRowWriter rows, AtomicInteger written, ConcurrentLinkedQueue<Exception> failed) {
        while (slow) {
            try {
                rows.runTransaction(node.gated);
                written.incrementAndGet();
            } catch (SQLException e) {
                if (!String.valueOf(e.getSQLState()).startsWith("40")
                        && !String.valueOf(e.getSQLState())
                                .startsWith("HY")) { // deadlocks and lock timeouts are expected
                    failed.add(e);
                    return;
                }
            }
        }
    }

    @Test
    void commitInProgressIsNotReportedAsTampering() throws Exception {
        slow = true;
        AtomicInteger written = new AtomicInteger();
        ConcurrentLinkedQueue<Exception> failed = new ConcurrentLinkedQueue<>();
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            RandomRowWriter rows = new RandomRowWriter(new Random(SEED + i));
            writers.add(Thread.ofPlatform().start(() -> write(rows, written, failed)));
        }
        try {
            for (int i = 0; i < SCANS || written.get() < 200; i++) {
                IntegrityScan scan = scan();
                assertThat(scan.findings().differences()).as("round " + i).isEmpty();
                assertThat(scan.suspectCount())
                        .as("rows that differed at one moment")
                        .isZero();
                assertThat(scan.rows()).isPositive();
            }
        } finally {
            slow = false;
            for (Thread writer : writers) {
                writer.join();
            }
        }
        assertThat(failed).isEmpty();
        System.out.println(SCANS + " rounds beside " + written + " transactions");
    }

    /** 65,536 copies leave 16-bit sums unchanged. */
    @Test
    void copiesOfARowAreFoundHoweverManyTheyAre() throws Exception {
        run(node.gated, "insert into CH_ANY (ID_, N_) values ('a', 1)");
        run(
                node.database,
                "alter table CH_ANY drop " + (DatabaseFixture.POSTGRES ? "constraint ch_any_pkey" : "primary key"));
        run(node.database, "insert into CH_ANY select * from CH_ANY");
        assertThat(scan().findings().loggableNames()).containsExactly("CH_ANY *");
        run(node.database, "delete from CH_ANY");
        run(node.database, "insert into CH_ANY (ID_, N_) values ('a', 1), ('forged', 1)");
        for (int twice = 0; twice < 16; twice++) {
            run(node.database, "insert into CH_ANY select * from CH_ANY where ID_ = 'forged'");
        }
        assertThat(scan().findings().differences()).singleElement().asString().contains("forged");
    }

    @Test
    void tableOfSeveralPagesIsReadOnce() throws Exception {
        try (Connection connection = node.gated.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (int row = 0; row < 1_000; row++) {
                statement.executeUpdate("insert into CH_ANY (ID_, N_) values ('" + row + "', 1)");
            }
            connection.commit();
        }
        assertThat(scan().suspectCount()).isZero();
        run(node.database, "update CH_ANY set N_ = 2 where ID_ = '999'");
        assertThat(scan().findings().loggableNames()).containsExactly("CH_ANY 999");
    }

    private static void run(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.executeUpdate(sql);
            connection.commit();
        }
    }

    @Test
    void tamperingIsFoundDuringCommits() throws Exception {
        RandomRowWriter rows = new RandomRowWriter(new Random(SEED));
        for (int i = 0; i < 100; i++) {
            rows.runTransaction(node.gated);
        }
        try (Connection connection = node.database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into CH_ANY (ID_, N_) values ('forged', 1)");
            statement.executeUpdate(
                    "delete from CH_ANY where ID_ = (select min(ID_) from CH_ANY where ID_ like 'id%')");
            connection.commit();
        }
        assertThat(scan().findings().differences())
                .hasSize(2)
                .allMatch(difference -> difference.table().equals("CH_ANY"))
                .extracting(Difference::column)
                .containsOnly("*");
    }
}

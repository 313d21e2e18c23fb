package org.chancery.engine.replay;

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
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Entry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests integrity scans under concurrent writes whose commits complete out of order. */
@EachDatabase
class RowRoundTest {

    private static final long SEED = 20261219;
    private static final int WRITERS = 4;
    private static final int ROUNDS = 60;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final Random delays = new Random(SEED);
    private volatile boolean slow;
    private TestNode node;
    private LedgerState state;

    @BeforeEach
    void start() throws Exception {
        System.out.println("RowRoundTest seed " + SEED);
        node = new TestNode(ledger, TestNode.emptyDatabase(), RandomRows.TABLES, this::at);
        try (Connection connection = node.database.getConnection()) {
            List<Table> marks = Schema.marks(connection);
            connection.rollback();
            state = new LedgerState(ledger, node.gate.schema(), marks, Optional.empty());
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
    private void at(GateSteps.Step step, Entry record) {
        if (slow && step == GateSteps.Step.BEFORE_COMMIT) {
            int millis;
            synchronized (delays) {
                millis = delays.nextBoolean() ? delays.nextInt(80) : 0;
            }
            LockSupport.parkNanos(millis * 1_000_000L);
        }
    }

    private RowRound round() throws SQLException {
        RowRound round = new RowRound(new SharedMoment(node.database, node.gate.held(), state), state);
        boolean more = true;
        while (more) {
            more = round.next();
        }
        return round;
    }

    private void write(RandomRows rows, AtomicInteger written, ConcurrentLinkedQueue<Exception> failed) {
        while (slow) {
            try {
                rows.transaction(node.gated);
                written.incrementAndGet();
            } catch (SQLException e) {
                if (!String.valueOf(e.getSQLState()).startsWith("40")
                        && !String.valueOf(e.getSQLState()).startsWith("HY")) { // deadlocks and lock timeouts are expected
                    failed.add(e);
                    return;
                }
            }
        }
    }

    @Test
    void noCommitUnderWayIsTakenForAHand() throws Exception {
        slow = true;
        AtomicInteger written = new AtomicInteger();
        ConcurrentLinkedQueue<Exception> failed = new ConcurrentLinkedQueue<>();
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            RandomRows rows = new RandomRows(new Random(SEED + i));
            writers.add(Thread.ofPlatform().start(() -> write(rows, written, failed)));
        }
        try {
            for (int i = 0; i < ROUNDS || written.get() < 200; i++) {
                RowRound round = round();
                assertThat(round.found().differences()).as("round " + i).isEmpty();
                assertThat(round.suspicions())
                        .as("rows that differed at one moment")
                        .isZero();
                assertThat(round.rows()).isPositive();
            }
        } finally {
            slow = false;
            for (Thread writer : writers) {
                writer.join();
            }
        }
        assertThat(failed).isEmpty();
        System.out.println(ROUNDS + " rounds beside " + written + " transactions");
    }

    /** 65,536 copies leave 16-bit sums unchanged. */
    @Test
    void copiesOfARowAreFoundHoweverManyTheyAre() throws Exception {
        run(node.gated, "insert into CH_ANY (ID_, N_) values ('a', 1)");
        run(
                node.database,
                "alter table CH_ANY drop " + (TrialDatabase.POSTGRES ? "constraint ch_any_pkey" : "primary key"));
        run(node.database, "insert into CH_ANY select * from CH_ANY");
        assertThat(round().found().names()).containsExactly("CH_ANY *");
        run(node.database, "delete from CH_ANY");
        run(node.database, "insert into CH_ANY (ID_, N_) values ('a', 1), ('forged', 1)");
        for (int twice = 0; twice < 16; twice++) {
            run(node.database, "insert into CH_ANY select * from CH_ANY where ID_ = 'forged'");
        }
        assertThat(round().found().differences()).singleElement().asString().contains("forged");
    }

    @Test
    void aTableOfSeveralPagesIsReadOnce() throws Exception {
        try (Connection connection = node.gated.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (int row = 0; row < 1_000; row++) {
                statement.executeUpdate("insert into CH_ANY (ID_, N_) values ('" + row + "', 1)");
            }
            connection.commit();
        }
        assertThat(round().suspicions()).isZero();
        run(node.database, "update CH_ANY set N_ = 2 where ID_ = '999'");
        assertThat(round().found().names()).containsExactly("CH_ANY 999");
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
    void whatAHandDidIsFoundBesideThem() throws Exception {
        RandomRows rows = new RandomRows(new Random(SEED));
        for (int i = 0; i < 100; i++) {
            rows.transaction(node.gated);
        }
        try (Connection connection = node.database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into CH_ANY (ID_, N_) values ('forged', 1)");
            statement.executeUpdate(
                    "delete from CH_ANY where ID_ = (select min(ID_) from CH_ANY where ID_ like 'id%')");
            connection.commit();
        }
        assertThat(round().found().differences())
                .hasSize(2)
                .allMatch(difference -> difference.table().equals("CH_ANY"))
                .extracting(Difference::column)
                .containsOnly("*");
    }
}

package org.chancery.engine.keyvalue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EachDatabase
class KeyValueRepositoryTest {

    private static final String RUNNING = DatabaseFixture.POSTGRES
            ? "select count(*) from PG_STAT_ACTIVITY where STATE = 'active' and QUERY like 'insert into CH_REGISTER%'"
            : "select count(*) from INFORMATION_SCHEMA.SESSIONS where EXECUTING_STATEMENT like 'insert into CH_REGISTER%'";

    private final String url = DatabaseFixture.POSTGRES
            ? DatabaseFixture.empty().url() + "?user=" + PostgresServer.USER
            : "jdbc:h2:mem:" + System.nanoTime() + ";LOCK_TIMEOUT=60000";
    private Connection first;

    @BeforeEach
    void create() throws SQLException {
        first = open();
        try (Statement statement = first.createStatement()) {
            for (String ddl : KeyValueRepository.DDL) {
                statement.execute(ddl);
            }
        }
        first.commit();
    }

    @AfterEach
    void close() throws SQLException {
        first.close();
    }

    @Test
    void aKeyIsEnteredOnce() {
        KeyValueRepository registers = new KeyValueRepository(first);
        assertThat(registers.find("names", "山丹")).isEmpty();
        assertThat(registers.putIfAbsent("names", "山丹", "one")).isTrue();
        assertThat(registers.putIfAbsent("names", "山丹", "two")).isFalse();
        assertThat(registers.putIfAbsent("codes", "山丹", "other")).isTrue();
        assertThat(registers.find("names", "山丹")).contains("one");
    }

    @Test
    void keyThatDoesNotFitIsRejectedBeforeItReachesTheDatabase() {
        KeyValueRepository registers = new KeyValueRepository(first);
        assertThat(registers.putIfAbsent("names", "x".repeat(KeyValueStore.MAX_KEY_LENGTH), "v"))
                .isTrue();
        assertThat(registers.next("x".repeat(KeyValueStore.MAX_KEY_LENGTH))).isEqualTo(1);
        String longer = "x".repeat(KeyValueStore.MAX_KEY_LENGTH + 1);
        assertThatThrownBy(() -> registers.putIfAbsent("names", longer, "v"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> registers.next(longer)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void ofTwoThatEnterTheSameKeyAtOnceOneFails() throws Exception {
        try (Connection second = open()) {
            KeyValueRepository early = new KeyValueRepository(first);
            KeyValueRepository late = new KeyValueRepository(second);
            assertThat(late.find("names", "x")).isEmpty();
            assertThat(early.putIfAbsent("names", "x", "early")).isTrue();
            try (ExecutorService clerk = Executors.newSingleThreadExecutor()) {
                Future<Boolean> entered = clerk.submit(() -> late.putIfAbsent("names", "x", "late"));
                awaitBlockedInsert();
                first.commit();
                assertThatThrownBy(entered::get).hasCauseInstanceOf(EngineException.NotCurrent.class);
            }
            second.rollback();
            assertThat(late.putIfAbsent("names", "x", "late")).isFalse();
        }
    }

    /** H2 times out such a lock wait; PostgreSQL does not. */
    @Test
    @Tag(EachDatabase.H2_ONLY)
    void counterLockTimeoutIsRetryable() throws SQLException {
        try (Connection second = open();
                Statement setting = second.createStatement()) {
            setting.execute("set LOCK_TIMEOUT 1");
            KeyValueRepository late = new KeyValueRepository(second);
            assertThat(new KeyValueRepository(first).next("serial")).isEqualTo(1);

            assertThatThrownBy(() -> late.next("serial")).isInstanceOf(EngineException.NotCurrent.class);

            second.rollback();
            first.commit();
            assertThat(late.next("serial")).isEqualTo(2);
        }
    }

    /** Waits until the second transaction has found no key and started its insert. */
    private void awaitBlockedInsert() throws SQLException, InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        try (Connection observer = open();
                PreparedStatement running = observer.prepareStatement(RUNNING)) {
            for (long found = 0; found == 0; Thread.sleep(10)) {
                assertThat(System.nanoTime()).as("time spent on waiting").isLessThan(end);
                try (ResultSet row = running.executeQuery()) {
                    row.next();
                    found = row.getLong(1);
                }
            }
        }
    }

    @Test
    void numberIsNeverDrawnTwice() throws Exception {
        assertThat(new KeyValueRepository(first).current("serial")).isZero();
        ConcurrentLinkedQueue<Long> seen = new ConcurrentLinkedQueue<>();
        Callable<Void> draw = () -> {
            try (Connection connection = open()) {
                for (int i = 0; i < 25; i++) {
                    seen.add(new KeyValueRepository(connection).next("serial"));
                    connection.commit();
                }
            }
            return null;
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var done : threads.invokeAll(List.of(draw, draw, draw, draw))) {
                done.get();
            }
        }
        assertThat(new ArrayList<>(seen))
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 100).boxed().toList());
        assertThat(new KeyValueRepository(first).current("serial")).isEqualTo(100);
    }

    private Connection open() throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        return connection;
    }
}

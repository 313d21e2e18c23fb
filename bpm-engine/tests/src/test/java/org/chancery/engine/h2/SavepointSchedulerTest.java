package org.chancery.engine.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovery after a kill, simulated by copying the files of a running database. */
@Timeout(120)
class SavepointSchedulerTest {

    private static final Duration NEVER = Duration.ofDays(1);

    @TempDir
    private Path temp;

    private H2ConnectionPool database;
    private int kills;

    @BeforeEach
    void open() throws SQLException {
        database = H2ConnectionPool.open(temp.resolve("running"), NEVER);
        run("create table A (N bigint primary key, T varchar)");
        run("create table B (N bigint primary key, T varchar unique)");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void continuesFromTheLastSavePoint() throws Exception {
        run("insert into A values (1, 'saved')");
        assertThat(database.savepoints().createSavepoint()).isTrue();
        run("insert into A values (2, 'in the file, but later')");
        run("checkpoint");
        try (H2ConnectionPool again = H2ConnectionPool.open(simulateKill(), NEVER)) {
            assertThat(queryLong(again, "select sum(N) from A")).isOne();
        }
    }

    @Test
    void anOpeningIsASavePoint() throws Exception {
        database.close();
        assertThat(temp.resolve("running/engine.journal")).doesNotExist();
        database = H2ConnectionPool.open(temp.resolve("running"), NEVER);
        run("drop table A");
        run("checkpoint");
        Path once = simulateKill();
        database.close();
        database = H2ConnectionPool.open(once, NEVER);
        run("drop table A");
        run("checkpoint");
        try (H2ConnectionPool again = H2ConnectionPool.open(simulateKill(once), NEVER)) {
            assertThat(queryLong(again, "select count(*) from A")).isZero();
        }
    }

    /** H2 reuses the space of old versions immediately here, instead of after 45 seconds. */
    @Test
    void whileSeveralWriteEachSavePointHasWholeTransactionsAndAllThatCameBefore() throws Exception {
        run("set retention_time 0");
        AtomicLong serial = new AtomicLong();
        AtomicLong committed = new AtomicLong();
        AtomicBoolean over = new AtomicBoolean();
        // Without a limit, a slow check lets the tables grow, which makes the next check slower still.
        AtomicLong limit = new AtomicLong();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> writers = new ArrayList<>();
            for (int writer = 0; writer < 3; writer++) {
                writers.add(threads.submit(() -> {
                    while (!over.get()) {
                        if (serial.get() < limit.get()) {
                            long n = serial.incrementAndGet();
                            run(
                                    "insert into A values (" + n + ", space(300))",
                                    "insert into B values (" + n + ", uuid())");
                            committed.incrementAndGet();
                        }
                        Thread.sleep(1);
                    }
                    return null;
                }));
            }
            try {
                while (kills < 12) {
                    long start = committed.get();
                    limit.set(start + 500);
                    await().pollInterval(Duration.ofMillis(1)).until(() -> committed.get() > start + 10);
                    long before = committed.get();
                    if (database.savepoints().createSavepoint()) {
                        assertConsistentAfterKill(before);
                    }
                }
            } finally {
                over.set(true);
            }
            for (Future<?> writer : writers) {
                writer.get();
            }
        }
    }

    private void assertConsistentAfterKill(long atLeast) throws Exception {
        for (int version = 0; version < 8; version++) {
            run("checkpoint");
        }
        try (H2ConnectionPool again = H2ConnectionPool.open(simulateKill(), NEVER)) {
            assertThat(queryLong(again, "select count(*) from A where T is not null"))
                    .isGreaterThanOrEqualTo(atLeast)
                    .isEqualTo(queryLong(again, "select count(*) from B where T > ''"))
                    .isEqualTo(queryLong(again, "select count(*) from A join B on A.N = B.N"));
        }
    }

    @Test
    void writersDelaySavepointsAndReadersDoNot() throws Exception {
        for (String sql : List.of("insert into A values (1, '')", " SELECT N from A FOR UPDATE")) {
            try (Connection writer = database.getConnection()) {
                writer.prepareStatement(sql).close();
                assertThat(database.savepoints().createSavepoint()).as(sql).isFalse();
            }
        }
        try (Connection direct =
                DriverManager.getConnection(new H2Directory(temp.resolve("running")).url(), "sa", "")) {
            direct.setAutoCommit(false);
            direct.createStatement().execute("insert into A values (1, '')");
            assertThat(database.savepoints().createSavepoint())
                    .as("beside the pool")
                    .isFalse();
        }
        try (Connection reader = database.getConnection()) {
            reader.prepareStatement("select N from A").executeQuery();
            assertThat(database.savepoints().createSavepoint()).isTrue();
        }
    }

    @Test
    void savepointsAreTakenAutomatically() throws Exception {
        try (H2ConnectionPool often = H2ConnectionPool.open(temp.resolve("often"), Duration.ofMillis(10))) {
            while (!new H2Directory(temp.resolve("often")).mayBeRecoverable()) {
                Thread.sleep(10);
            }
            assertThat(often.isRunning()).isTrue();
        }
    }

    @Test
    void fileInWhichH2FindsAnotherVersionIsNotTrusted() throws Exception {
        assertThat(database.savepoints().createSavepoint()).isTrue();
        Path left = simulateKill();
        try (RollbackJournal other = new RollbackJournal(left.resolve("engine.journal"));
                FileChannel file = FileChannel.open(left.resolve("engine.mv.db"), StandardOpenOption.WRITE)) {
            other.createSavepoint(file, 1_000);
        }
        try (H2ConnectionPool again = H2ConnectionPool.open(left, NEVER)) {
            assertThat(queryLong(again, "select count(*) from information_schema.tables where table_name = 'A'"))
                    .isZero();
        }
        assertThat(left).isDirectoryContaining("glob:**/unclean-*");
    }

    /** As after an {@code OutOfMemoryError}: the next connection sees the last written state. */
    @Test
    void fileThatH2GaveUpAndOpenedAgainIsNotClosedCleanly() throws Exception {
        assertThat(database.savepoints().createSavepoint()).isTrue();
        run("insert into A values (1, 'perhaps half a transaction')");
        run("checkpoint");
        String url = new H2Directory(temp.resolve("running")).url();
        DriverManager.getConnection(url, "sa", "").createStatement().execute("shutdown immediately");
        DriverManager.getConnection(url, "sa", "").close();
        database.close();
        database = H2ConnectionPool.open(temp.resolve("running"), NEVER);
        assertThat(queryLong(database, "select count(*) from A")).isZero();
    }

    @Test
    void fileThatWasEmptiedIsANewDatabase() throws Exception {
        database.close();
        Files.write(temp.resolve("running/engine.mv.db"), new byte[0]);
        database = H2ConnectionPool.open(temp.resolve("running"), NEVER);
        run("create table A (N int)");
    }

    private Path simulateKill() throws IOException {
        return simulateKill(temp.resolve("running"));
    }

    /** Copies the journal last, so that it covers everything overwritten while the file was copied. */
    private Path simulateKill(Path running) throws IOException {
        Path left = Files.createDirectory(temp.resolve("killed-" + ++kills));
        for (String name : List.of("engine.mv.db", "engine.journal")) {
            Files.copy(running.resolve(name), left.resolve(name));
        }
        return left;
    }

    private void run(String... transaction) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : transaction) {
                statement.execute(sql);
            }
            connection.commit();
        }
    }

    private static long queryLong(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement(sql);
                ResultSet row = query.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.assertMatchesLedger;
import static org.chancery.engine.LicenceNodeFixture.await;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.node.EngineNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests recovery from the ledger after PostgreSQL crashes and loses commits it had acknowledged. */
@Requires(Tool.POSTGRESQL)
@Tag(Suite.POSTGRES)
class PostgresCrashIT {

    private static PostgresServer server;
    private static int databases;

    @TempDir
    private Path directory;

    private LicenceNodeFixture node;

    @BeforeAll
    static void start() throws Exception {
        server = PostgresServer.withDelayedWrites();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @BeforeEach
    void createEmptyDatabase() throws Exception {
        node = new LicenceNodeFixture(directory, createDatabase("node" + databases++));
    }

    private static EngineConfig.Database.Postgres createDatabase(String name) throws Exception {
        server.createDatabase(name);
        return databaseConfig(name);
    }

    private static EngineConfig.Database.Postgres databaseConfig(String name) {
        return new EngineConfig.Database.Postgres(server.url(name), PostgresServer.USER, "");
    }

    /** Captures the messages logged when the database becomes available again. */
    private static ListAppender<ILoggingEvent> captureRecoveryLog() {
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.list = new CopyOnWriteArrayList<>(); // read while the recovery thread appends
        logged.start();
        Logger logger = (Logger) LoggerFactory.getLogger("org.chancery.engine.recovery.DatabaseIdentityCheck");
        logger.setLevel(Level.INFO);
        logger.addAppender(logged);
        return logged;
    }

    @Test
    void lostCommitsAreReplayedAndCallersGetAClearError() throws Exception {
        ListAppender<ILoggingEvent> logged = captureRecoveryLog();
        try (Engine engine = node.start()) {
            List<String> acknowledged = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                String number = submit(engine, "before " + i);
                engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
                acknowledged.add(number);
            }
            server.kill();
            await(engine, EngineAvailability.NO_DATABASE);
            assertRejectedAsUnavailable(() -> engine.cases().list(AUDITOR, "", 0, 10));
            assertRejectedAsUnavailable(() -> engine.models().services());
            assertRejectedAsUnavailable(() -> submit(engine, "meanwhile"));
            server.restart();
            await(engine, EngineAvailability.OPEN);

            assertThat(logged.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .as("the server had lost something, or this shows nothing")
                    .anyMatch(line -> line.matches("The database is back; it lost [1-9]\\d* ledger .*"));
            for (String number : acknowledged) {
                assertThat(engine.cases().view(FOUNDER, number).tokens()).containsExactly("tax");
            }
            assertThat(submit(engine, "before 0")).as("a retry acts once").isEqualTo(acknowledged.getFirst());
            assertThat(submit(engine, "after")).isNotIn(acknowledged);
            assertThat(engine.cases().list(AUDITOR, "", 0, 100)).hasSize(6);
            assertMatchesLedger(engine);
        }
    }

    private static void assertRejectedAsUnavailable(Runnable action) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        rejection -> assertThat(rejection.code()).isIn("no-database", "not-current"));
    }

    /**
     * Submits applications during crashes. Each acknowledged one must exist exactly once, and none may be partial.
     * Concurrent audits must not report the lost commits as tampering.
     */
    @Test
    void underLoadNothingIsLostAndNothingHappensTwice() throws Exception {
        ConcurrentLinkedQueue<String> submitted = new ConcurrentLinkedQueue<>();
        try (Engine engine = node.start()) {
            Semaphore allowed = new Semaphore(0); // holds back half of the work for the second crash
            List<Thread> clients = new ArrayList<>();
            for (int client = 0; client < 4; client++) {
                String name = "client " + client + " ";
                clients.add(Thread.ofPlatform().start(() -> {
                    for (int i = 0; i < 15; i++) {
                        allowed.acquireUninterruptibly();
                        submitted.add(submitWithRetry(engine, name + i));
                    }
                }));
            }
            AtomicBoolean busy = new AtomicBoolean(true);
            Queue<Object> alarms = new ConcurrentLinkedQueue<>();
            clients.add(Thread.ofPlatform().start(() -> {
                while (busy.get()) {
                    try {
                        alarms.addAll(engine.audit(AUDITOR).differences());
                        engine.integrity().check(Duration.ofSeconds(1));
                        alarms.addAll(engine.integrity().differences(AUDITOR));
                    } catch (EngineException.NotCurrent unavailable) {
                        Thread.onSpinWait();
                    }
                }
            }));
            for (int crash = 1; crash <= 2; crash++) {
                int seen = submitted.size();
                allowed.release(30);
                LicenceNodeFixture.awaitCondition("ten more filings", () -> submitted.size() >= seen + 10);
                server.kill();
                server.restart();
            }
            LicenceNodeFixture.awaitCondition("all filings", () -> submitted.size() == 60);
            busy.set(false);
            for (Thread client : clients) {
                client.join();
            }
            assertThat(alarms).isEmpty();
            await(engine, EngineAvailability.OPEN);
            assertThat(submitted).hasSize(60).doesNotHaveDuplicates();
            assertThat(engine.cases().list(AUDITOR, "", 0, 100)).hasSize(60);
            assertMatchesLedger(engine);
        }
    }

    /** Retries the same application until it succeeds, as users and API clients do. */
    private static String submitWithRetry(Engine engine, String key) {
        while (true) {
            try {
                return submit(engine, key);
            } catch (EngineException.NotCurrent | EngineException.UnknownOutcome e) {
                Thread.onSpinWait(); // no back-off needed: each rejection takes time
            }
        }
    }

    /** The node crashes together with the server, so only what the server had persisted remains. */
    @Test
    void nodeRecoversFullyFromACrashedOrOlderDatabase() throws Exception {
        String first;
        try (Engine engine = node.start()) {
            first = submit(engine, "a");
        }
        copy(((EngineConfig.Database.Postgres) node.databaseConfig()).url(), "older");
        String second;
        try (Engine engine = node.start()) {
            second = submit(engine, "b");
            server.kill();
        }
        server.restart();
        try (Engine engine = node.start()) {
            assertThat(engine.cases().view(FOUNDER, second).summary().number()).isEqualTo(second);
            assertMatchesLedger(engine);
        }
        LicenceNodeFixture restored = new LicenceNodeFixture(node, databaseConfig("older"));
        try (Engine engine = restored.start()) {
            assertThat(engine.cases().view(FOUNDER, first).summary().number()).isEqualTo(first);
            assertThat(engine.cases().view(FOUNDER, second).summary().number()).isEqualTo(second);
            assertMatchesLedger(engine);
        }
        LicenceNodeFixture another = new LicenceNodeFixture(directory, createDatabase("another"));
        another.start().close();
        assertThatThrownBy(new LicenceNodeFixture(another, databaseConfig("older"))::start)
                .hasMessageContaining("another ledger");
    }

    private static void copy(String url, String name) throws Exception {
        try (Connection connection = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name + " template " + url.substring(url.lastIndexOf('/') + 1));
        }
    }

    /** Terminates a running node's lock connection, like a firewall that drops idle connections. */
    @Test
    void runningNodeHoldsItsDatabaseExclusively() throws Exception {
        try (Engine engine = node.start()) {
            assertThatThrownBy(node::start)
                    .isInstanceOf(EngineConfig.Database.UnusableException.class)
                    .hasMessageContaining("in use by another node");
            assertThat(EngineNode.auditStopped(node.databaseConfig(), node.ledger, node.keys))
                    .isInstanceOf(OfflineAuditResult.InUse.class);
            ListAppender<ILoggingEvent> logged = captureRecoveryLog();
            try (Connection connection = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                    Statement statement = connection.createStatement()) {
                statement.execute("select pg_terminate_backend(pid) from pg_locks"
                        + " where locktype = 'advisory' and classid = 1128812099 and objid = 1");
            }
            LicenceNodeFixture.awaitCondition(
                    "the lock is taken again",
                    () -> logged.list.stream()
                            .anyMatch(
                                    line -> line.getFormattedMessage().startsWith("The database is back; it lost 0 ")));
            await(engine, EngineAvailability.OPEN);
            submit(engine, "after");
            assertThatThrownBy(node::start).isInstanceOf(EngineConfig.Database.UnusableException.class);
            assertMatchesLedger(engine);
        }
        try (Engine engine = node.start()) {
            assertMatchesLedger(engine);
        }
        assertThat(EngineNode.auditStopped(node.databaseConfig(), node.ledger, node.keys))
                .isInstanceOfSatisfying(
                        OfflineAuditResult.Compared.class,
                        audit -> assertThat(audit.report().isConsistent()).isTrue());
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNode.agrees;
import static org.chancery.engine.LicenceNode.apply;
import static org.chancery.engine.LicenceNode.await;
import static org.chancery.engine.LicenceNode.task;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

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
import org.chancery.engine.trial.PostgresServer;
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
    private Path folder;

    private LicenceNode node;

    @BeforeAll
    static void start() throws Exception {
        server = PostgresServer.forgetful();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @BeforeEach
    void anEmptyDatabase() throws Exception {
        node = new LicenceNode(folder, database("node" + databases++));
    }

    private static EngineConfig.Database.Postgres database(String name) throws Exception {
        server.createDatabase(name);
        return named(name);
    }

    private static EngineConfig.Database.Postgres named(String name) {
        return new EngineConfig.Database.Postgres(server.url(name), PostgresServer.USER, "");
    }

    /** Captures the messages logged when the database becomes available again. */
    private static ListAppender<ILoggingEvent> listen() {
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.list = new CopyOnWriteArrayList<>(); // read while the recovery thread appends
        said.start();
        Logger tenure = (Logger) LoggerFactory.getLogger("org.chancery.engine.replay.Tenure");
        tenure.setLevel(Level.INFO);
        tenure.addAppender(said);
        return said;
    }

    @Test
    void whatTheServerLostIsReplayedAndWhoAsksMeanwhileIsToldInWords() throws Exception {
        ListAppender<ILoggingEvent> said = listen();
        try (Engine engine = node.start()) {
            List<String> acknowledged = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                String number = apply(engine, "before " + i);
                engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
                acknowledged.add(number);
            }
            server.kill();
            await(engine, Availability.NO_DATABASE);
            assertRefusedInWords(() -> engine.cases().list(AUDITOR, "", 0, 10));
            assertRefusedInWords(() -> engine.models().services());
            assertRefusedInWords(() -> apply(engine, "meanwhile"));
            server.startAgain();
            await(engine, Availability.OPEN);

            assertThat(said.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .as("the server had lost something, or this shows nothing")
                    .anyMatch(line -> line.matches("The database is back; [1-9]\\d* entries .*"));
            for (String number : acknowledged) {
                assertThat(engine.cases().view(FOUNDER, number).tokens()).containsExactly("tax");
            }
            assertThat(apply(engine, "before 0")).as("a retry acts once").isEqualTo(acknowledged.getFirst());
            assertThat(apply(engine, "after")).isNotIn(acknowledged);
            assertThat(engine.cases().list(AUDITOR, "", 0, 100)).hasSize(6);
            agrees(engine);
        }
    }

    private static void assertRefusedInWords(Runnable act) {
        assertThatThrownBy(act::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isIn("no-database", "not-current"));
    }

    /**
     * Submits applications during crashes. Each acknowledged one must exist exactly once, and none may be partial.
     * Concurrent audits must not report the lost commits as tampering.
     */
    @Test
    void underLoadNothingIsLostAndNothingHappensTwice() throws Exception {
        ConcurrentLinkedQueue<String> filed = new ConcurrentLinkedQueue<>();
        try (Engine engine = node.start()) {
            Semaphore allowed = new Semaphore(0); // holds back half of the work for the second crash
            List<Thread> clients = new ArrayList<>();
            for (int client = 0; client < 4; client++) {
                String name = "client " + client + " ";
                clients.add(Thread.ofPlatform().start(() -> {
                    for (int i = 0; i < 15; i++) {
                        allowed.acquireUninterruptibly();
                        filed.add(insisting(engine, name + i));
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
                    } catch (EngineException.NotCurrent away) {
                        Thread.onSpinWait();
                    }
                }
            }));
            for (int crash = 1; crash <= 2; crash++) {
                int seen = filed.size();
                allowed.release(30);
                LicenceNode.until("ten more filings", () -> filed.size() >= seen + 10);
                server.kill();
                server.startAgain();
            }
            LicenceNode.until("all filings", () -> filed.size() == 60);
            busy.set(false);
            for (Thread client : clients) {
                client.join();
            }
            assertThat(alarms).isEmpty();
            await(engine, Availability.OPEN);
            assertThat(filed).hasSize(60).doesNotHaveDuplicates();
            assertThat(engine.cases().list(AUDITOR, "", 0, 100)).hasSize(60);
            agrees(engine);
        }
    }

    /** Retries the same application until it succeeds, as users and API clients do. */
    private static String insisting(Engine engine, String key) {
        while (true) {
            try {
                return apply(engine, key);
            } catch (EngineException.NotCurrent | EngineException.UnknownOutcome e) {
                Thread.onSpinWait(); // no back-off needed: each rejection takes time
            }
        }
    }

    /** The node crashes together with the server, so only what the server had persisted remains. */
    @Test
    void aNodeThatStartsOnWhatACrashOrAnOlderCopyLeftHasAll() throws Exception {
        String first;
        try (Engine engine = node.start()) {
            first = apply(engine, "a");
        }
        copy(((EngineConfig.Database.Postgres) node.where()).url(), "older");
        String second;
        try (Engine engine = node.start()) {
            second = apply(engine, "b");
            server.kill();
        }
        server.startAgain();
        try (Engine engine = node.start()) {
            assertThat(engine.cases().view(FOUNDER, second).summary().number()).isEqualTo(second);
            agrees(engine);
        }
        LicenceNode restored = new LicenceNode(node, named("older"));
        try (Engine engine = restored.start()) {
            assertThat(engine.cases().view(FOUNDER, first).summary().number()).isEqualTo(first);
            assertThat(engine.cases().view(FOUNDER, second).summary().number()).isEqualTo(second);
            agrees(engine);
        }
        LicenceNode another = new LicenceNode(folder, database("another"));
        another.start().close();
        assertThatThrownBy(new LicenceNode(another, named("older"))::start).hasMessageContaining("another ledger");
    }

    private static void copy(String url, String name) throws Exception {
        try (Connection connection = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name + " template " + url.substring(url.lastIndexOf('/') + 1));
        }
    }

    /** Terminates a running node's lock connection, like a firewall that drops idle connections. */
    @Test
    void oneNodeHasADatabaseForAsLongAsItLives() throws Exception {
        try (Engine engine = node.start()) {
            assertThatThrownBy(node::start)
                    .isInstanceOf(EngineConfig.Database.Unusable.class)
                    .hasMessageContaining("in use by another node");
            assertThat(EngineNode.auditStopped(node.where(), node.ledger, node.keys))
                    .isInstanceOf(StoppedAudit.InUse.class);
            ListAppender<ILoggingEvent> said = listen();
            try (Connection connection = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                    Statement statement = connection.createStatement()) {
                statement.execute("select pg_terminate_backend(pid) from pg_locks"
                        + " where locktype = 'advisory' and classid = 1128812099 and objid = 1");
            }
            LicenceNode.until(
                    "the lock is taken again",
                    () -> said.list.stream()
                            .anyMatch(
                                    line -> line.getFormattedMessage().startsWith("The database is back; 0 entries")));
            await(engine, Availability.OPEN);
            apply(engine, "after");
            assertThatThrownBy(node::start).isInstanceOf(EngineConfig.Database.Unusable.class);
            agrees(engine);
        }
        try (Engine engine = node.start()) {
            agrees(engine);
        }
        assertThat(EngineNode.auditStopped(node.where(), node.ledger, node.keys))
                .isInstanceOfSatisfying(
                        StoppedAudit.Compared.class,
                        audit -> assertThat(audit.report().agrees()).isTrue());
    }
}
